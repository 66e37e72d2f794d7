package zoobreak;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.io.TempDir;

class PlainTestTest {
    @Test
    void onlyATestThatNeedsNothingOfJUnitIsCalledDirectly() {
        assertTrue(isPlain(Plain.class));
        for (Class<?> type : new Class<?>[] {CleansUp.class, HasField.class, Extended.class, Repeated.class, TakesInfo.class}) {
            assertFalse(isPlain(type), type.getName());
        }
    }

    private static boolean isPlain(Class<?> type) {
        return PlainTest.is(type, Hunts.methods(type).findFirst().get());
    }

    abstract static class Plain {
        @ZoobreakTest void hunts(Client me) {}

        @Test void other() {}

        @Always void holds(Tree tree) {}
    }

    interface WithCleanUp {
        @AfterEach default void check() {}
    }

    abstract static class CleansUp implements WithCleanUp {
        @ZoobreakTest void hunts(Client me) {}
    }

    abstract static class HasField {
        @TempDir private Path dir;

        @ZoobreakTest void hunts(Client me) {}
    }

    @ExtendWith(Extension.class)
    abstract static class Extended {
        @ZoobreakTest void hunts(Client me) {}
    }

    abstract static class Repeated {
        @RepeatedTest(2) @ZoobreakTest void hunts(Client me) {}
    }

    abstract static class TakesInfo {
        @ZoobreakTest void hunts(Client me, TestInfo info) {}
    }
}
