import java.util.stream.Collectors;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.PathChildrenCache;
import org.apache.curator.retry.RetryNTimes;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;

/** The first client follows a group with a PathChildrenCache. Each other one keeps a node in that group, which is a container. */
public class CachedGroup {
    public static void main(String[] args) throws Exception {
        var zk = CuratorFrameworkFactory.newClient(System.getenv("ZOOKEEPER"), 4000, 4000, new RetryNTimes(3, 500));
        zk.start();
        var instance = System.getenv("ZOOBREAK_INSTANCE");
        if (instance.equals("1")) {
            follow(new PathChildrenCache(zk, "/group", true));
        }
        var path = "/group/member" + instance;
        while (true) {
            Retry.untilDone("join", () -> {
                if (zk.checkExists().forPath(path) == null) {
                    zk.create().creatingParentContainersIfNeeded().withMode(CreateMode.EPHEMERAL).forPath(path);
                }
            });
            Thread.sleep(1000);
        }
    }

    private static void follow(PathChildrenCache cache) throws Exception {
        cache.start();
        while (true) {
            var names = cache.getCurrentData().stream().map(child -> ZKPaths.getNodeFromPath(child.getPath()));
            System.out.println("zoobreak: children /group " + names.collect(Collectors.joining(" ")));
            Thread.sleep(1000);
        }
    }
}
