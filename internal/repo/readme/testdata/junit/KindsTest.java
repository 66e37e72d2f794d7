import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import zoobreak.Always;
import zoobreak.Change;
import zoobreak.Client;
import zoobreak.Expect;
import zoobreak.Tree;
import zoobreak.ZoobreakTest;

class KindsTest {
    // Outside the simulator this throws, since the variable is not set.
    final CuratorFramework zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER").trim(), new RetryForever(500));

    @BeforeEach
    void connect() throws Exception {
        zk.start();
        zk.checkExists().forPath("/");
    }

    @AfterEach
    void close() {
        zk.close();
    }

    @Timeout(600)
    @ZoobreakTest(clients = 1, seeds = 1, flags = "--no-faults", env = "MODE=a b")
    void hasWhatTheBuildSets(@TempDir Path dir) throws Exception {
        assertEquals(7, System.getProperty("app.password").length());
        assertEquals("a b", System.getenv("MODE"));
        assertTrue(Files.isDirectory(dir));
        String.class.getDeclaredField("value").setAccessible(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a", "/b"})
    @ZoobreakTest(clients = 1, seeds = 1, flags = "--no-faults")
    @Expect("nobodyOwnsANode")
    void eachCaseRuns(String path, Client me) throws Exception {
        zk.create().withMode(CreateMode.EPHEMERAL).forPath(path, new byte[] {-1, 0});
        me.awaitEnd();
    }

    @Always
    static void nobodyOwnsANode(Tree tree) {
        for (Change change : tree.changes("/?")) {
            boolean asWritten = change.after().data().length == 2 && change.after().data()[0] == -1 && change.after().stat().dataLength() == 2;
            assertTrue(!asWritten || change.before().exists() || change.after().owner() != 1 || tree.author() != 1);
        }
    }

    @ZoobreakTest(clients = 1, seeds = 1, flags = "--no-faults")
    void exitsEarly() {
        Runtime.getRuntime().halt(0);
    }

    @ZoobreakTest(clients = 1, seeds = 1)
    void failsAfterTheEnd(Client me) throws Exception {
        me.awaitEnd();
        fail("too late");
    }
}
