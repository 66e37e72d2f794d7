package zoobreak;

/** Lets the library compile without TestNG. */
final class TestNgRun {
    static void run(SimulatedTest test) {
        throw new UnsupportedOperationException();
    }
}
