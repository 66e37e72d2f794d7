package zoobreak;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Reverses a hunt, for a known bug: the test passes if a run shows that finding, and fails if none does, so that a fix is noticed. */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Expect {
    /** The rule, the signature or the name of a property. */
    String value();
}
