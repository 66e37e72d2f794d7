package example;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zoobreak.Accept;
import zoobreak.Always;
import zoobreak.Change;
import zoobreak.Client;
import zoobreak.Eventually;
import zoobreak.Expect;
import zoobreak.Simulated;
import zoobreak.Tree;
import zoobreak.Zoobreak;
import zoobreak.ZoobreakTest;

/** Tests as users write them, which the library's own tests run. */
public final class Samples {
    /** What has run in this JVM. */
    public static final List<String> CALLS = new ArrayList<>();

    private Samples() {}

    /** Its acceptances add to those of a subclass. */
    @Accept(value = "HERD", reason = "it has three clients")
    @Accept(value = "item-once", reason = "its work is idempotent")
    public abstract static class Tolerant {}

    /** Its constructor works only in the simulator. */
    @Accept(value = "ME-effect", reason = "it has no fencing token")
    public static class Options extends Tolerant {
        @RegisterExtension
        final BeforeEachCallback extension = context -> CALLS.add("extension");
        private final String servers;

        Options(Client me) {
            servers = me.connectString();
        }

        @BeforeEach
        void connect() {
            CALLS.add("connect");
        }

        @ZoobreakTest(clients = 2, seeds = 7, kills = true, threads = true, dataLoss = true, env = "MODE=secret")
        @Expect("always: x")
        void hunts() {
            CALLS.add(servers);
        }
    }

    /** It was not written for zoobreak. */
    @Simulated(seeds = 3, timeLimit = "5m")
    public static class Existing {
        Existing() { CALLS.add("constructor"); }

        @BeforeAll
        static void startServer() { CALLS.add("server"); }

        @BeforeEach
        void connect() { CALLS.add("connect"); }

        @Test
        void plain() { CALLS.add("plain"); }

        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void each(int n) { CALLS.add("each"); }

        @Nested
        class Inner {
            @Test
            @Simulated(threads = false)
            void nested() { CALLS.add("nested"); }
        }
    }

    /** It has the settings that have no default here. */
    public static class Limits {
        @ZoobreakTest(thorough = true, strict = true, settings = "duration=60s",
            longestOutage = "30s", minSession = "4s", maxSession = "1m", packages = {"a.b", "c"}, servers = "pom.xml")
        void hunts() {}
    }

    /** Its cases would share a folder if only their letters counted. */
    public static class Cases {
        @ZoobreakTest
        @ParameterizedTest
        @ValueSource(strings = {"/a/b", "a-b", "plain"})
        void each(String path, Client me) {}
    }

    /** The inner hunt has the outer property. */
    public static class Outer {
        private final int shards = 8;

        @Always
        void counts(Tree tree) {
            assertEquals(shards, tree.children("/shards").size());
        }

        @Nested
        class Inner {
            @ZoobreakTest
            void hunts() {}
        }
    }

    /** It inherits its only hunt. */
    public static class Heir extends Outer {}

    /** It has no hunt. */
    public static class Lonely {
        @Eventually
        void holds(Tree tree) {}
    }

    /** Its property returns its verdict. */
    public static class Predicate {
        @ZoobreakTest
        void hunts() {}

        @Always
        boolean holds(Tree tree) {
            return false;
        }
    }

    /** Its property needs an instance, which needs the simulator. */
    public static class Connected extends Options {
        Connected(Client me) {
            super(me);
        }

        @Always
        void holds(Tree tree) {}
    }

    /** It reads each part of the tree. */
    public static class Reads {
        private static Tree earlier;

        @Always("a name with blanks")
        static void changes(Tree tree) {
            Change change = tree.changes("/t/*").get(0);
            assertFalse(change.before().exists());
            assertArrayEquals(new byte[] {-1, ' ', 0}, change.after().data());
            assertEquals("\u00e9", change.after().name());
            assertEquals(change.after().owner(), tree.author());
            assertEquals("client 2", tree.role(2) + " " + tree.instance(2));
            assertEquals(5, change.after().stat().version());
        }

        @Eventually
        static void keeps(Tree tree) {
            Tree used = earlier == null ? tree : earlier;
            earlier = tree;
            used.get("relative");
        }
    }

    /** Two tests hunt through one method. */
    public static class Shared {
        @Test
        void first() throws Exception {
            check();
        }

        @Test
        void second() throws Exception {
            check();
        }

        private void check() throws Exception {
            Zoobreak.hunt(Paths.get("a.yaml")).named("/locks/a").run();
        }
    }
}
