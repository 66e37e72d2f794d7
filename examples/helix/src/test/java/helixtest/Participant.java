package helixtest;

import java.util.Map;
import java.util.TreeMap;
import org.apache.helix.InstanceType;
import org.apache.helix.NotificationContext;
import org.apache.helix.model.Message;
import org.apache.helix.participant.statemachine.StateModel;
import org.apache.helix.participant.statemachine.StateModelFactory;
import org.apache.helix.participant.statemachine.StateModelInfo;
import org.apache.helix.participant.statemachine.Transition;
import zoobreak.Zoobreak;

/** Hosts replicas that store nothing. It knows their states only from Helix's callbacks, as an application does. */
public final class Participant extends StateModelFactory<Participant.Replica> {
    private final Map<String, String> states = new TreeMap<>();

    private Participant() {}

    public static void main(String[] arguments) throws InterruptedException {
        Participant participant = new Participant();
        Cluster.PARTITIONS.forEach(partition -> participant.become(partition, "OFFLINE"));
        Cluster.serve(InstanceType.PARTICIPANT,
            manager -> manager.getStateMachineEngine().registerStateModelFactory(Cluster.STATE_MODEL, participant));
    }

    @Override
    public Replica createNewStateModel(String resource, String partition) {
        return new Replica(partition);
    }

    private synchronized void become(String partition, String state) {
        states.put(partition, state);
        System.out.println(partition + " is " + state);
        boolean ideal = Cluster.PARTITIONS.stream().allMatch(each -> Cluster.idealStates(each).get(Cluster.myName()).equals(states.get(each)));
        Zoobreak.eventually("my replicas are in their ideal states", ideal);
    }

    /** The replica of one partition. Helix calls it by reflection. */
    @StateModelInfo(initialState = "OFFLINE", states = {"MASTER", "SLAVE", "OFFLINE"})
    public final class Replica extends StateModel {
        private final String partition;

        Replica(String partition) {
            this.partition = partition;
        }

        @Transition(from = "*", to = "*")
        public void onTransition(Message message, NotificationContext context) {
            become(partition, message.getToState());
        }

        @Override
        public void reset() {
            become(partition, "OFFLINE");
        }
    }
}
