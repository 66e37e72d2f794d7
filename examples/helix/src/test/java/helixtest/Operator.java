package helixtest;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.apache.helix.HelixAdmin;
import org.apache.helix.model.ExternalView;
import zoobreak.Zoobreak;

/** Takes each participant out of service for a moment, as in a rolling upgrade, so that masters move while faults happen. */
final class Operator {
    private static final int READY_PORT = 7000;
    private static final int PATIENCE_SECONDS = 30;

    private final HelixAdmin admin = Cluster.admin();

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Operator operator = new Operator();
        if (!operator.await(Operator::isIdeal)) {
            throw new IllegalStateException("the cluster has not started");
        }
        try (ServerSocket ready = new ServerSocket(READY_PORT)) {
            System.out.println("the cluster has started; listening on " + ready.getLocalPort());
            for (String participant : Cluster.PARTICIPANTS) {
                Thread.sleep(2000);
                operator.takeOut(participant);
                Thread.sleep(2000);
                operator.setEnabled(participant, true);
            }
            Runtime.getRuntime().addShutdownHook(new Thread(operator::checkThatMastersMove));
            Thread.currentThread().join();
        }
    }

    private void takeOut(String participant) {
        if (System.getenv("TAKE_OUT").equals("force-kill")) {
            // Reflection lets the example compile against releases that lack this method.
            repeat(() -> HelixAdmin.class.getMethod("forceKillInstance", String.class, String.class).invoke(admin, Cluster.NAME, participant));
        } else {
            setEnabled(participant, false);
        }
    }

    @SuppressWarnings("deprecation") // Old releases have no setInstanceOperation.
    private void setEnabled(String participant, boolean enabled) {
        repeat(() -> {
            admin.enableInstance(Cluster.NAME, participant, enabled);
            return null;
        });
    }

    /** Runs when the properties are decided. A cluster that needs no change looks healthy even if nobody manages it. */
    private void checkThatMastersMove() {
        if (!isIdeal(view())) {
            return; // The properties report this.
        }
        setEnabled("participant1", false);
        boolean moved = await(view -> "MASTER".equals(view.getStateMap("db_1").get("participant2")));
        Zoobreak.always("masters still move after the faults", moved);
    }

    private static boolean isIdeal(ExternalView view) {
        return view != null && Cluster.PARTITIONS.stream().allMatch(partition -> Cluster.idealStates(partition).equals(view.getStateMap(partition)));
    }

    private ExternalView view() {
        return repeat(() -> admin.getResourceExternalView(Cluster.NAME, Cluster.RESOURCE));
    }

    private boolean await(Predicate<ExternalView> condition) {
        for (int second = 0; second < PATIENCE_SECONDS; second++) {
            sleepASecond();
            if (condition.test(view())) {
                return true;
            }
        }
        return false;
    }

    private static <T> T repeat(Callable<T> call) {
        while (true) {
            try {
                return call.call();
            } catch (Exception e) {
                System.err.println("trying again: " + e);
                sleepASecond();
            }
        }
    }

    private static void sleepASecond() {
        try {
            Thread.sleep(1000);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
