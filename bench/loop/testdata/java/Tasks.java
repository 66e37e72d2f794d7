import org.apache.curator.framework.CuratorFramework;

class Tasks {
    private final CuratorFramework zk;
    private int turn;

    Tasks(CuratorFramework zk) { this.zk = zk; }

    /** Hands the tasks in /open to the workers, in turn. */
    void assignAll() throws Exception {
        var workers = zk.getChildren().forPath("/assigned");
        for (String task : zk.getChildren().forPath("/open")) {
            if (workers.isEmpty()) return;
            move("/open/" + task, "/assigned/" + workers.get(turn++ % workers.size()) + "/" + task);
        }
    }

    private void move(String from, String to) throws Exception {
        zk.create().forPath(to);
        zk.delete().forPath(from);
    }

    /** Marks one worker's tasks as done. */
    void work(String inbox) throws Exception {
        if (zk.checkExists().forPath(inbox) == null) zk.create().creatingParentsIfNeeded().forPath(inbox);
        for (String task : zk.getChildren().forPath(inbox)) {
            zk.setData().forPath(inbox + "/" + task, "done".getBytes());
        }
    }
}
