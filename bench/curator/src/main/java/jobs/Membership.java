package jobs;

import java.util.List;
import java.util.function.Consumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Registers each session of this node as a member, with an inbox of its own. */
final class Membership {
    final Loop loop = new Loop("membership", this::register);

    private final CuratorFramework zk;
    private final int number;
    private final Consumer<String> listener;
    private String member;

    /** The listener gets the name of each new member. */
    Membership(CuratorFramework zk, int number, Consumer<String> listener) {
        this.zk = zk;
        this.number = number;
        this.listener = listener;
    }

    private void register() throws Exception {
        if (member != null && Mistake.REGISTER_ONCE.isMade()) {
            return;
        }
        // Curator would retry in a later session, which must not own a member that is named after this one.
        ZooKeeper session = zk.getZookeeperClient().getZooKeeper();
        if (session.getSessionId() == 0) {
            throw new KeeperException.ConnectionLossException();
        }
        String name = "node" + number + "-" + Long.toHexString(session.getSessionId());
        if (name.equals(member)) {
            return;
        }
        try {
            session.multi(List.of(
                Op.create(Layout.inbox(name), null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                Op.create(Layout.MEMBERS + "/" + name, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL)));
        } catch (KeeperException.NodeExistsException replyWasLost) {
            // Only this session creates that name.
        } catch (KeeperException.ConnectionLossException inDoubt) {
            if (member != null || !Mistake.FIRST_REGISTRATION_ASSUMED.isMade()) {
                throw inDoubt;
            }
        }
        member = name;
        listener.accept(name);
    }
}
