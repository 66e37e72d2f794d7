/**
 * Runs JUnit tests in zoobreak, a deterministic simulator of ZooKeeper, the network and their faults.
 *
 * <p>A {@link zoobreak.ZoobreakTest} runs in each simulated client. {@link zoobreak.Always} and {@link zoobreak.Eventually} say what
 * must hold in ZooKeeper's {@link zoobreak.Tree}. {@link zoobreak.Zoobreak} has the declarations, and hunts without JUnit.
 * {@link zoobreak.Simulated} runs the tests of an existing class with slow threads.
 *
 * <p>Three kinds of JVM take part. In the build's, {@code HuntExtension} starts the command zoobreak and shows its result. In each
 * simulated one, {@code SimulatedTest} runs the test with JUnit. In one outside the simulation, {@code Checker} calls the properties.
 * {@code Handover} carries the arguments of a case from the first to the others.
 *
 * <p>Existing tests reach {@code ExistingHunt} from {@code SimulatedExtension}, {@link zoobreak.SimulatedRunner} or {@code TestNgSuites}.
 * In the simulator, {@code JupiterRun}, {@code JUnit4Run} or {@code TestNgRun} runs them. Code that they share must load without any framework.
 */
package zoobreak;
