package zoobreak;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs each test of an existing class in a simulated JVM of its own, with slow threads and virtual time: first with its saved plans,
 * and then with seeds. No ensemble is simulated, so the test starts what it needs, such as a {@code TestingServer}.
 *
 * <p>With JUnit 5 and TestNG the annotation is enough. JUnit 4 also needs {@link SimulatedRunner}.
 *
 * <p>The constructor and the methods for set-up and tear-down run only in the simulator. The annotation of a method replaces its class's.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@SimulatedInJupiter
public @interface Simulated {
    /** How many seeds run. The option zoobreak.seeds overrides it. */
    int seeds() default HuntCommand.DEFAULT_SEEDS;

    /** The virtual time that one test may take, such as "10m". The default is five minutes. */
    String timeLimit() default "";

    /** Without slow threads, seeds differ only in their randomness and in the order of runnable threads. */
    boolean threads() default true;

    /** The packages in jars that are under test, so that reports name their lines as they do yours. */
    String[] packages() default {};

    /** Variables of the test: NAME=VALUE, or NAME to pass on the build's. */
    String[] env() default {};

    /** Also fails on the notes about the program. The option zoobreak.strict does so for every test. */
    boolean strict() default false;

    /** Any of the settings that {@code zoobreak list settings} names, such as "shrink=0". Options and variables override them. */
    String[] settings() default {};

    /** Further flags of {@code zoobreak hunt}. */
    String[] flags() default {};

    /** Whether the earlier tests of the class run before each test, in its JVM. */
    Order order() default Order.DETECTED;

    /** How the tests of a class depend on each other. */
    enum Order {
        /** The earlier tests run if the class declares an order, or if the test fails without them and without any fault. */
        DETECTED,
        /** The earlier tests always run. */
        DEPENDENT,
        /** Each test runs alone. */
        INDEPENDENT;

        static {
            // This runs when a framework first reads the annotation, even one that ignores it. JUnit 4's @ValidateWith
            // would be the usual hook, but it is a compiler warning in each project that lacks JUnit 4.
            IgnoredAnnotations.searchClassPath();
        }
    }
}
