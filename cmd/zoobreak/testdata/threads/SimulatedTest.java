package zoobreak;

/** Stands in for the main class of the Java library, which needs a framework. */
public class SimulatedTest {
    public static void main(String[] args) {
        example.Asserts.main(args);
    }
}
