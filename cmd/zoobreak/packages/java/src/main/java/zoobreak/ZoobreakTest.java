package zoobreak;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method in each client of a simulated ZooKeeper, first with its saved plans and then with seeds. It takes the place
 * of {@code @Test}, and can stand beside {@code @ParameterizedTest}. The method may have a {@link Client} as its last parameter.
 *
 * <p>Each client is a JVM of its own, in which the test's fields, {@code @BeforeEach} methods and extensions run too. The method
 * must return soon after {@link Client#running()} becomes false. A failure is shrunk, and its plan is saved in zoobreak-plans.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@TestTemplate
@ExtendWith(HuntExtension.class)
public @interface ZoobreakTest {
    /** How many processes run the method. By default three do. */
    int clients() default HuntExtension.DEFAULT_CLIENTS;

    /** How many seeds run. The option zoobreak.seeds overrides it. */
    int seeds() default HuntCommand.DEFAULT_SEEDS;

    /** Clients are also paused, as by a long garbage collection. */
    boolean pauses() default false;

    /** Clients are also killed or lose power, and run the method again. */
    boolean kills() default false;

    /** The clocks of clients also run fast or slow, freeze, and jump. */
    boolean clocks() default false;

    /** Clients are also slow: their reads and writes on the network take time. */
    boolean slowness() default false;

    /** Threads are also late, by tens of milliseconds, which shows races within one client. */
    boolean threads() default false;

    /** Servers also restart at new addresses under the same names. */
    boolean moves() default false;

    /** The ensemble also comes back empty, or from an old backup. */
    boolean dataLoss() default false;

    /** Makes every seed strong. The option zoobreak.thorough does so for every test. */
    boolean thorough() default false;

    /** The longest that a fault lasts, such as "30s". */
    String longestOutage() default "";

    /** The shortest session timeout that the servers grant, such as "4s". */
    String minSession() default "";

    /** The longest session timeout that the servers grant, such as "60s". */
    String maxSession() default "";

    /** The packages in jars that are under test, so that reports name their lines as they do yours. */
    String[] packages() default {};

    /** A scenario file, relative to the module, whose servers run beside ZooKeeper. The method runs as their clients. */
    String servers() default "";

    /** Runs Apache ZooKeeper's servers in place of the built-in ones. */
    boolean apache() default false;

    /** Nodes that a background writer keeps changing. For a path that ends in a slash and a star, it changes the children. */
    String[] writes() default {};

    /** Variables of the clients: NAME=VALUE, or NAME to pass on the build's. */
    String[] env() default {};

    /** Also fails on the notes about the program. The option zoobreak.strict does so for every test. */
    boolean strict() default false;

    /** Any of the settings that {@code zoobreak list settings} names, such as "duration=60s". Options and variables override them. */
    String[] settings() default {};

    /** Further flags of {@code zoobreak hunt}. */
    String[] flags() default {};

    /**
     * A scenario file to hunt, relative to the module. Its commands get the test's class path in CLASSPATH. The file says what
     * runs, so the method runs once, outside the simulator, after the hunt has passed.
     */
    String scenario() default "";
}
