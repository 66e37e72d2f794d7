package jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;

/** The service's znodes. A job is a child of one place: OPEN, a member's inbox, or DONE. */
final class Layout {
    static final String PLACES = "/jobs";
    static final String OPEN = PLACES + "/open";
    static final String DONE = PLACES + "/done";
    /** Has a child for each job that was ever submitted. */
    static final String RECEIPTS = "/receipts";
    /** Has an ephemeral child for each session of a node. */
    static final String MEMBERS = "/members";
    static final String ELECTION = "/election";
    /** Has the number of the master. Its version is the master's epoch. */
    static final String MASTER = "/master";
    /** Has the number of jobs that are done. */
    static final String COUNTER = "/completed";

    private Layout() {}

    static String inbox(String member) {
        return PLACES + "/" + member;
    }

    static void create(CuratorFramework zk) throws Exception {
        for (String path : new String[] {PLACES, OPEN, DONE, RECEIPTS, MEMBERS, ELECTION, MASTER, COUNTER}) {
            try {
                zk.create().forPath(path, encode(0));
            } catch (KeeperException.NodeExistsException createdByAnother) {
                // Every node creates the same znodes.
                if (path.equals(PLACES) && Mistake.LAYOUT_ASSUMED.isMade()) {
                    return;
                }
                if (path.equals(COUNTER) && Mistake.COUNTER_RESET_AT_START.isMade()) {
                    zk.setData().forPath(path, encode(0));
                }
            }
        }
    }

    static byte[] encode(int number) {
        return Integer.toString(number).getBytes(UTF_8);
    }

    static int decode(byte[] data) {
        return Integer.parseInt(new String(data, UTF_8));
    }
}
