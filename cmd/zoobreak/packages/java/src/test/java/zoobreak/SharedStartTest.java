package zoobreak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class SharedStartTest {
    @Test
    void aListenerThatResetsMocksIsCalledOnceThereAreAny() {
        Runnable listener = () -> {
            throw new IllegalStateException();
        };
        AtomicBoolean hasMocks = new AtomicBoolean();
        Runnable guarded = (Runnable) MockResets.calledIf(hasMocks::get, listener, Runnable.class);
        guarded.run();
        hasMocks.set(true);
        assertThrows(IllegalStateException.class, guarded::run);
        assertSame(listener, MockResets.onlyWithMocks(listener, Runnable.class));
    }

    @Test
    void concatenationsArePreparedSinceJava9() {
        assertEquals(System.getProperty("java.version").startsWith("1.") ? 0 : 12, Concatenations.prepare());
    }

    @Test
    void theRehearsalTakesAPathThroughAllItsSteps() throws Exception {
        assertEquals("/rehearsal/207-519", Rehearsal.run(false));
        assertEquals("/rehearsal/207-519", Rehearsal.run(true));
    }
}
