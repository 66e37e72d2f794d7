package zoobreak;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an invariant of the hunts in its class: a method {@code void name(Tree tree)} whose assertions must hold after every committed
 * transaction, with a multi as one. That includes the first ones, before the program has created its nodes.
 *
 * <p>It runs outside the simulation, and again only when something that it read has changed. So it must depend on the tree alone.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Always {
    /** The name in reports, and in the signature "always: NAME". The default is the method's. */
    String value() default "";
}
