package helixtest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import zoobreak.Always;
import zoobreak.Eventually;
import zoobreak.Expect;
import zoobreak.Tree;
import zoobreak.Znode;
import zoobreak.ZoobreakTest;

class HelixTest {
    private static final String ROOT = "/" + Cluster.NAME;
    private static final ObjectMapper JSON = new ObjectMapper();

    @ZoobreakTest(scenario = "helix.yaml", env = "TAKE_OUT=disable")
    void disablesParticipants() {}

    /** Helix warns that a participant keeps its states when it is force-killed, although the controller gives them to others. */
    @ZoobreakTest(scenario = "helix.yaml", env = "TAKE_OUT=force-kill")
    @Expect("noSecondMasterRemains")
    void forceKillsParticipants() {}

    /** Helix counts only the participants that are live, and only the states of their present sessions. */
    @Always
    void atMostOneLiveMaster(Tree tree) throws IOException {
        List<Znode> reports = new ArrayList<>();
        for (Znode live : tree.children(ROOT + "/LIVEINSTANCES")) {
            reports.addAll(reportsOf(tree, live.name()));
        }
        assertAtMostOneMaster(reports);
    }

    /** Otherwise the participant counts as live before it has reset its replicas for the new session. */
    @Always
    void aLiveInstanceBelongsToItsSession(Tree tree) throws IOException {
        for (Znode live : tree.children(ROOT + "/LIVEINSTANCES")) {
            assertEquals(sessionOf(live), JSON.readTree(live.text()).path("simpleFields").path("SESSION_ID").asText(), live.name());
        }
    }

    @Eventually
    void noSecondMasterRemains(Tree tree) throws IOException {
        List<Znode> reports = new ArrayList<>();
        for (String participant : Cluster.PARTICIPANTS) {
            reports.addAll(reportsOf(tree, participant));
        }
        assertAtMostOneMaster(reports);
    }

    @Eventually
    void aControllerLeads(Tree tree) {
        assertTrue(tree.get(ROOT + "/CONTROLLER/LEADER").exists());
    }

    @Eventually
    void everyParticipantIsLive(Tree tree) {
        assertEquals(Cluster.PARTICIPANTS.size(), tree.children(ROOT + "/LIVEINSTANCES").size());
    }

    @Eventually
    void theExternalViewIsIdeal(Tree tree) throws IOException {
        Znode view = tree.get(ROOT + "/EXTERNALVIEW/" + Cluster.RESOURCE);
        for (String partition : Cluster.PARTITIONS) {
            assertEquals(JSON.valueToTree(Cluster.idealStates(partition)), fields(view, partition), partition);
        }
    }

    /** Returns the current states of the participant's live session, or of all its sessions if it is not live. */
    private static List<Znode> reportsOf(Tree tree, String participant) {
        Znode live = tree.get(ROOT + "/LIVEINSTANCES/" + participant);
        String session = live.exists() ? sessionOf(live) : "*";
        return tree.glob(ROOT + "/INSTANCES/" + participant + "/CURRENTSTATES/" + session + "/" + Cluster.RESOURCE);
    }

    private static String sessionOf(Znode ephemeral) {
        return Long.toHexString(ephemeral.stat().ephemeralOwner());
    }

    private static void assertAtMostOneMaster(List<Znode> reports) throws IOException {
        for (String partition : Cluster.PARTITIONS) {
            List<String> masters = new ArrayList<>();
            for (Znode report : reports) {
                if (fields(report, partition).path("CURRENT_STATE").asText().equals("MASTER")) {
                    masters.add(report.path());
                }
            }
            assertTrue(masters.size() <= 1, partition + " has the masters " + masters);
        }
    }

    private static JsonNode fields(Znode record, String partition) throws IOException {
        return JSON.readTree(record.text()).path("mapFields").path(partition);
    }
}
