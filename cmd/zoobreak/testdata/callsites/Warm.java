import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Serves a set, and makes a request of ZooKeeper for each value. Its reads have one value that nobody has added. */
final class Warm {
    private static final List<String> VALUES = new ArrayList<>(List.of("999999"));

    private Warm() {}

    public static void main(String[] arguments) throws IOException {
        ZooKeeper zk = new ZooKeeper(System.getenv("ZOOKEEPER"), 6000, event -> {});
        HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
        server.createContext("/add", call -> add(zk, call));
        server.createContext("/read", call -> reply(call, 200, VALUES.toString()));
        server.start();
    }

    private static void add(ZooKeeper zk, HttpExchange call) throws IOException {
        try {
            zk.create("/line-28", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
            VALUES.add(call.getRequestURI().getQuery());
            reply(call, 200, "{}");
        } catch (KeeperException | InterruptedException e) {
            reply(call, 503, "{}");
        }
    }

    private static void reply(HttpExchange call, int status, String body) throws IOException {
        call.sendResponseHeaders(status, body.length());
        call.getResponseBody().write(body.getBytes());
        call.close();
    }
}
