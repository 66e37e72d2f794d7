import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import zoobreak.Client;
import zoobreak.Zoobreak;
import zoobreak.ZoobreakTest;

/** Five correct tests with the default settings. */
class ModuleTest {
    interface Round {
        void run() throws Exception;
    }

    private static CuratorFramework connect(Client me) {
        var zk = CuratorFrameworkFactory.newClient(me.connectString(), 4000, 1000, new RetryOneTime(100));
        zk.start();
        return zk;
    }

    private static void repeat(Client me, Round round) throws Exception {
        for (; me.running(); SECONDS.sleep(1)) {
            try {
                round.run();
                Zoobreak.reachable("a round ends");
            } catch (KeeperException e) {
                // The next round tries again.
            }
        }
    }

    @ZoobreakTest
    void counts(Client me) throws Exception {
        try (var zk = connect(me)) {
            var counter = new DistributedAtomicLong(zk, "/count", new RetryOneTime(10));
            repeat(me, () -> {
                var result = counter.increment();
                assertTrue(!result.succeeded() || result.postValue() > result.preValue());
            });
        }
    }

    @ZoobreakTest
    void caches(Client me) throws Exception {
        try (var zk = connect(me); var cache = CuratorCache.build(zk, "/settings")) {
            cache.start();
            repeat(me, () -> {
                zk.create().orSetData().creatingParentsIfNeeded().forPath("/settings/of" + me.index());
                assertTrue(cache.stream().allMatch(node -> node.getPath().startsWith("/settings")));
            });
        }
    }

    @ZoobreakTest
    void registers(Client me) throws Exception {
        try (var zk = connect(me)) {
            String path = "/member" + me.index();
            repeat(me, () -> {
                Stat stat = zk.checkExists().forPath(path);
                if (stat == null) zk.create().withMode(CreateMode.EPHEMERAL).forPath(path);
                else assertTrue(stat.getEphemeralOwner() != 0);
            });
        }
    }

    @ZoobreakTest
    void numbers(Client me) throws Exception {
        try (var zk = connect(me)) {
            repeat(me, () -> {
                String first = zk.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/id-");
                assertTrue(first.compareTo(zk.create().withMode(CreateMode.PERSISTENT_SEQUENTIAL).forPath("/id-")) < 0);
            });
        }
    }

    @ZoobreakTest
    void swaps(Client me) throws Exception {
        try (var zk = connect(me)) {
            repeat(me, () -> {
                Stat read = zk.checkExists().forPath("/value");
                if (read == null) zk.create().forPath("/value");
                else assertTrue(zk.setData().withVersion(read.getVersion()).forPath("/value").getVersion() == read.getVersion() + 1);
            });
        }
    }
}
