import zoobreak.Always;
import zoobreak.Tree;

class UnusedTest {
    @Always
    void unused(Tree tree) {}
}
