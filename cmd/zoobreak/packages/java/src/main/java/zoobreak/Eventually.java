package zoobreak;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a property that must come to hold after the faults, and stay so. The method is like that of {@link Always}.
 * All clients keep running until it is decided, so a property such as "all tasks are done" needs a load that ends.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Eventually {
    /** The name in reports, and in the signature "eventually: NAME". The default is the method's. */
    String value() default "";
}
