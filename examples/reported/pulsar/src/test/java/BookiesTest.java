import static java.util.stream.Collectors.toList;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.bookkeeper.discover.RegistrationClient;
import org.apache.bookkeeper.net.BookieId;
import org.apache.pulsar.metadata.api.MetadataStoreConfig;
import org.apache.pulsar.metadata.api.MetadataStoreException;
import org.apache.pulsar.metadata.api.extended.CreateOption;
import org.apache.pulsar.metadata.api.extended.MetadataStoreExtended;
import org.apache.pulsar.metadata.bookkeeper.PulsarRegistrationClient;
import zoobreak.Client;
import zoobreak.Zoobreak;
import zoobreak.ZoobreakTest;

/** A client that watches the bookies comes to know which are available. */
class BookiesTest {
    private static final String AVAILABLE = "/ledgers/available";

    @ZoobreakTest(clients = 2)
    void bookies(Client me) throws Exception {
        MetadataStoreConfig config = MetadataStoreConfig.builder().build();
        MetadataStoreExtended store = retry(() -> MetadataStoreExtended.create("zk:" + me.connectString(), config));
        retry(() -> store.put(AVAILABLE, new byte[0], Optional.empty()).get());
        if (me.index() == 1) {
            watch(store);
        } else {
            comeAndGo(store);
        }
        me.awaitEnd();
        store.close();
    }

    private static void watch(MetadataStoreExtended store) throws Exception {
        RegistrationClient client = new PulsarRegistrationClient(store, "/ledgers");
        RegistrationClient.RegistrationListener listener =
            bookies -> Zoobreak.children(AVAILABLE, bookies.getValue().stream().map(BookieId::toString).collect(toList()));
        Zoobreak.children(AVAILABLE, List.of());
        retry(() -> client.watchWritableBookies(listener).get());
    }

    /** Three bookies start, and then each stops and starts again. */
    private static void comeAndGo(MetadataStoreExtended store) throws Exception {
        for (int step = 0; step < 9; step++) {
            String bookie = AVAILABLE + "/bookie" + step % 3 + ":3181";
            try {
                if (step / 3 == 1) {
                    store.delete(bookie, Optional.empty()).get();
                } else {
                    store.put(bookie, new byte[0], Optional.of(-1L), EnumSet.of(CreateOption.Ephemeral)).get();
                }
            } catch (ExecutionException e) {
                System.err.println(bookie + " stays as it is: " + e.getCause());
            }
            Thread.sleep(700);
        }
    }

    private static <T> T retry(Callable<T> call) throws Exception {
        while (true) {
            try {
                return call.call();
            } catch (ExecutionException | MetadataStoreException e) {
                Thread.sleep(500);
            }
        }
    }
}
