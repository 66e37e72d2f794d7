package zoobreak;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Lets a hunt, or all hunts of a class, go on past known findings. A pass still says how often they occurred. */
@Documented
@Inherited
@Repeatable(Accept.Several.class)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface Accept {
    /** The rules, signatures or names of properties to accept. */
    String[] value();

    /** Why they are acceptable, for the reader of the test. */
    String reason();

    /** The compiler puts repeated annotations into this one. */
    @Documented
    @Inherited
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.METHOD, ElementType.TYPE})
    @interface Several {
        /** The repeated annotations. */
        Accept[] value();
    }
}
