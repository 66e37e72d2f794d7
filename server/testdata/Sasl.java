import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.*;
import org.apache.zookeeper.Watcher.Event.KeeperState;

/** Logs in at args[0] as each USER:PASSWORD that follows. The first creates a private node, and all try to read it. */
public class Sasl {
    public static void main(String[] args) throws Exception {
        for (int i = 1; i < args.length; i++) {
            String[] login = args[i].split(":");
            Configuration.setConfiguration(new Configuration() {
                public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                    return new AppConfigurationEntry[] {new AppConfigurationEntry("org.apache.zookeeper.server.auth.DigestLoginModule",
                        AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, Map.of("username", login[0], "password", login[1]))};
                }
            });
            CompletableFuture<KeeperState> outcome = new CompletableFuture<>();
            ZooKeeper zk = new ZooKeeper(args[0], 20000, e -> {
                if (e.getState() == KeeperState.SaslAuthenticated || e.getState() == KeeperState.AuthFailed) {
                    outcome.complete(e.getState());
                }
            });
            KeeperState state = outcome.get(60, TimeUnit.SECONDS);
            System.out.println(login[0] + ": " + state + (state == KeeperState.AuthFailed ? "" : ", " + use(zk, i == 1)));
            zk.close();
        }
    }

    static String use(ZooKeeper zk, boolean create) throws Exception {
        if (create) {
            zk.create("/private", null, ZooDefs.Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        }
        try {
            return "reads " + zk.getACL("/private", null).stream().map(a -> a.getId().getScheme() + ":" + a.getId().getId()).toList();
        } catch (KeeperException e) {
            return e.code().toString();
        }
    }
}
