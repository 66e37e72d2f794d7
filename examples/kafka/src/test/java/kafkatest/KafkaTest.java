package kafkatest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import zoobreak.Accept;
import zoobreak.Always;
import zoobreak.Eventually;
import zoobreak.Expect;
import zoobreak.Tree;
import zoobreak.Znode;
import zoobreak.ZoobreakTest;

@Accept(value = "process-crash: exit code 1; role broker; kafka.Kafka$ - Exiting Kafka due to fatal exception during startup",
    reason = "a broker gives up its start if ZooKeeper does not answer, or if its old session is still registered")
@Accept(value = "process-crash: a server exits at its start while a dependency is down", reason = "the same, while ZooKeeper is down")
class KafkaTest {
    private static final String STATES = "/brokers/topics/*/partitions/*/state";

    @ZoobreakTest(scenario = "kafka.yaml", env = "FLUSH=1")
    void syncsEachRecord() {}

    /** By default Kafka never syncs a record, and relies on the replicas not to lose power together. */
    @ZoobreakTest(scenario = "kafka.yaml", env = "FLUSH=9223372036854775807", flags = "--shrink=0")
    @Expect("LOG-lost")
    void neverSyncs() {}

    @Always
    void onlyTheControllerChangesPartitions(Tree tree) {
        Znode controller = tree.get("/controller");
        if (controller.exists() && !tree.changes(STATES).isEmpty()) {
            assertEquals(controller.owner(), tree.author());
        }
    }

    @Eventually
    void thereIsAController(Tree tree) {
        assertTrue(tree.get("/controller").exists());
    }

    @Eventually
    void everyBrokerIsRegistered(Tree tree) {
        assertEquals(3, tree.children("/brokers/ids").size());
    }

    @Eventually
    void everyPartitionHasALiveLeader(Tree tree) {
        assertEquals(1, tree.glob(STATES).size());
        for (Znode state : tree.glob(STATES)) {
            String leader = state.text().replaceAll(".*\"leader\":(-?\\d+).*", "$1");
            assertTrue(tree.get("/brokers/ids/" + leader).exists(), state.text());
        }
    }
}
