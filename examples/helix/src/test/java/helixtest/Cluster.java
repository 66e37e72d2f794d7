package helixtest;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.helix.HelixAdmin;
import org.apache.helix.HelixManager;
import org.apache.helix.HelixManagerFactory;
import org.apache.helix.InstanceType;
import org.apache.helix.manager.zk.ZKHelixAdmin;
import org.apache.helix.model.BuiltInStateModelDefinitions;
import org.apache.helix.model.HelixConfigScope.ConfigScopeProperty;
import org.apache.helix.model.IdealState;
import org.apache.helix.model.InstanceConfig;
import org.apache.helix.model.builder.HelixConfigScopeBuilder;

/** Describes the cluster, and creates it. Each participant has a replica of each partition, and is the preferred master of one. */
final class Cluster {
    static final String NAME = "cluster";
    static final String RESOURCE = "db";
    static final String STATE_MODEL = "MasterSlave";
    static final List<String> PARTICIPANTS = Arrays.asList("participant1", "participant2", "participant3");
    static final List<String> PARTITIONS = Arrays.asList("db_1", "db_2", "db_3");

    private Cluster() {}

    public static void main(String[] arguments) {
        HelixAdmin admin = admin();
        admin.addCluster(NAME);
        admin.setConfig(new HelixConfigScopeBuilder(ConfigScopeProperty.CLUSTER).forCluster(NAME).build(),
            Collections.singletonMap("STATE_TRANSITION.maxThreads", "3"));
        admin.addStateModelDef(NAME, STATE_MODEL, BuiltInStateModelDefinitions.MasterSlave.getStateModelDefinition());
        PARTICIPANTS.forEach(participant -> admin.addInstance(NAME, new InstanceConfig(participant)));

        IdealState ideal = new IdealState(RESOURCE);
        ideal.setRebalanceMode(IdealState.RebalanceMode.SEMI_AUTO);
        ideal.setStateModelDefRef(STATE_MODEL);
        ideal.setNumPartitions(PARTITIONS.size());
        ideal.setReplicas(Integer.toString(PARTICIPANTS.size()));
        PARTITIONS.forEach(partition -> ideal.setPreferenceList(partition, preferences(partition)));
        admin.addResource(NAME, RESOURCE, ideal);
        admin.close();
        System.exit(0);
    }

    /** Returns the state that each participant should have if all are in service. */
    static Map<String, String> idealStates(String partition) {
        Map<String, String> states = new TreeMap<>();
        preferences(partition).forEach(participant -> states.put(participant, states.isEmpty() ? "MASTER" : "SLAVE"));
        return states;
    }

    private static List<String> preferences(String partition) {
        List<String> order = new ArrayList<>(PARTICIPANTS);
        Collections.rotate(order, -PARTITIONS.indexOf(partition));
        return order;
    }

    @SuppressWarnings("deprecation") // Releases before 1.0 have no builder.
    static HelixAdmin admin() {
        return new ZKHelixAdmin(System.getenv("ZOOKEEPER"));
    }

    static String myName() {
        return System.getenv("ZOOBREAK_ROLE") + System.getenv("ZOOBREAK_INSTANCE");
    }

    /** Joins the cluster, and stays in it. After the first connection, Helix itself must replace a lost session. */
    static void serve(InstanceType type, Consumer<HelixManager> prepare) throws InterruptedException {
        while (!join(type, prepare)) {
            Thread.sleep(1000);
        }
        Thread.currentThread().join();
    }

    private static boolean join(InstanceType type, Consumer<HelixManager> prepare) {
        try {
            HelixManager manager = HelixManagerFactory.getZKHelixManager(NAME, myName(), type, System.getenv("ZOOKEEPER"));
            prepare.accept(manager);
            manager.connect();
            return true;
        } catch (Exception e) {
            System.err.println("cannot join yet: " + e);
            return false;
        }
    }
}
