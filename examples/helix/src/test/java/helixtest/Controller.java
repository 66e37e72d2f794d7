package helixtest;

import org.apache.helix.InstanceType;

/** Runs Helix's own controller. One of them leads, and the other stands by. */
final class Controller {
    private Controller() {}

    public static void main(String[] arguments) throws InterruptedException {
        Cluster.serve(InstanceType.CONTROLLER, manager -> {});
    }
}
