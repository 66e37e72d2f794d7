import static org.junit.jupiter.api.Assertions.*;

import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.KeeperException;
import zoobreak.*;

class TasksTest {
    @ZoobreakTest(clients = 3)
    void tasks(Client me) throws Exception {
        try (var zk = CuratorFrameworkFactory.newClient(me.connectString(), 4000, 1000, new RetryOneTime(100))) {
            zk.start();
            var tasks = new Tasks(zk);
            for (int round = 0; me.running(); round++) {
                try {
                    if (me.index() == 1 && round < 10) zk.create().creatingParentsIfNeeded().forPath("/open/task" + round);
                    if (me.index() == 1) tasks.assignAll();
                    else tasks.work("/assigned/worker" + me.index());
                } catch (KeeperException e) {
                    // Under faults any call can fail. The next round tries again.
                }
                Thread.sleep(1000);
            }
        }
    }
    @Always
    void aTaskHasOneWorker(Tree tree) {
        for (Znode task : tree.glob("/assigned/*/*"))
            assertEquals(1, tree.glob("/assigned/*/" + task.name()).size(), task.name());
    }

    @Eventually
    void everyTaskIsDone(Tree tree) {
        assertEquals(0, tree.children("/open").size());
        for (Znode task : tree.glob("/assigned/*/*")) assertEquals("done", task.text());
    }
}
