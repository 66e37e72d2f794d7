package zoobreak;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Registers the extension of {@link Simulated}. Jupiter follows annotations to any depth, but the compiler reads only those of
 * {@link Simulated} itself. There {@code @ExtendWith} would be a warning in each project that lacks Jupiter.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.ANNOTATION_TYPE)
@ExtendWith(SimulatedExtension.class)
@interface SimulatedInJupiter {}
