package jobs;

import static org.junit.jupiter.api.Assertions.*;

import zoobreak.*;

class JobsTest {
    @ZoobreakTest(clients = 3)
    void jobs(Client me) throws Exception {
        try (Node node = new Node(me.connectString(), me.index())) {
            node.start();
            for (int i = 0; i < 12; i++) {
                node.submit("job" + me.index() + "-" + i);
                Thread.sleep(700);
            }
            me.awaitEnd();
        }
    }

    @Always void aJobIsInOnePlace(Tree tree) {
        for (Change job : tree.changes("/jobs/*/*"))
            assertTrue(tree.glob("/jobs/*/" + job.after().name()).size() <= 1, job.after().name());
    }

    @Always void onlyTheMasterAssigns(Tree tree) {
        if (!tree.changes("/jobs/node*/*").isEmpty() && tree.changes("/jobs/done/*").isEmpty())
            assertEquals(tree.get("/master").text(), "" + tree.author());
    }

    @Always void theCounterIsRight(Tree tree) {
        if (tree.get("/completed").exists()) assertEquals("" + tree.children("/jobs/done").size(), tree.get("/completed").text());
    }

    @Eventually void everyJobIsDone(Tree tree) { assertEquals(36, tree.children("/jobs/done").size()); }

    @Eventually void everyNodeTakesPart(Tree tree) {
        for (String group : new String[] {"/members", "/election"})
            assertEquals(3, tree.children(group).stream().map(Znode::owner).distinct().count(), group);
    }
}
