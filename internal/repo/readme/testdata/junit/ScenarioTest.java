import zoobreak.Zoobreak;
import zoobreak.ZoobreakTest;

class ScenarioTest {
    @ZoobreakTest(scenario = "server.yaml", seeds = 1)
    void hasTheClassPath() {}

    public static void main(String[] arguments) throws InterruptedException {
        Zoobreak.reachable("the server runs");
        Thread.sleep(Long.MAX_VALUE);
    }
}
