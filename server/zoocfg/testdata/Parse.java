import java.net.InetSocketAddress;
import java.util.TreeSet;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;

/** Prints one line for each zoo.cfg, as describe in apache_test.go does. It opens no socket. */
public class Parse {
    public static void main(String[] files) {
        for (String file : files) {
            QuorumPeerConfig c = new QuorumPeerConfig();
            try {
                c.parse(file);
            } catch (Exception e) {
                System.out.println("refused");
                continue;
            }
            System.out.printf("dir=%s client=%s tick=%d init=%d sync=%d keep=%d cnxns=%d voters=%s observers=%s%n",
                c.getDataDir(), address(c.getClientPortAddress()), c.getTickTime(), c.getInitLimit(), c.getSyncLimit(),
                c.getSnapRetainCount(), Math.max(c.getMaxClientCnxns(), 0),
                ids(c.getQuorumVerifier().getVotingMembers().keySet()), ids(c.getQuorumVerifier().getObservingMembers().keySet()));
        }
    }

    static String address(InetSocketAddress a) {
        if (a == null) {
            return "";
        }
        String host = a.getAddress().isAnyLocalAddress() ? "" : a.getAddress().getHostAddress();
        return host.replace("0:0:0:0:0:0:0:1", "[::1]") + ":" + a.getPort();
    }

    static String ids(java.util.Set<Long> ids) {
        return new TreeSet<>(ids).toString().replace(",", "");
    }
}
