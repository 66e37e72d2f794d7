package quotas;

import static org.assertj.core.api.Assertions.assertThat;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataAccessException;
import zoobreak.*;

@SpringBootTest(properties = {"quotas.zookeeper=${ZOOKEEPER}", "spring.data.redis.host=redis1"})
class QuotasTest {
    @Autowired
    private Quotas quotas;

    @ZoobreakTest(clients = 2, servers = "redis.yaml", writes = Quotas.TARIFF)
    void countsRequests(Client me) throws InterruptedException {
        while (me.running()) {
            try {
                quotas.count("customer" + me.index());
            } catch (DataAccessException e) {
                System.out.println("not counted: " + e);
            }
            quotas.tariff().ifPresent(tariff -> Zoobreak.view(Quotas.TARIFF, tariff));
            Thread.sleep(1000);
        }
    }

    @Always
    void thePeakNeverFalls(Tree tree) {
        for (Change peak : tree.changes(Quotas.PEAK)) {
            assertThat(number(peak.after())).isGreaterThanOrEqualTo(number(peak.before()));
        }
    }

    @Eventually
    void aPeakIsPublished(Tree tree) { assertThat(number(tree.get(Quotas.PEAK))).isPositive(); }

    private static long number(Znode node) { return node.exists() ? Long.parseLong(node.text()) : 0; }
}
