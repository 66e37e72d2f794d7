package example;

import zoobreak.Always;
import zoobreak.Tree;

/** Has no field in which its property could keep state. */
public class Constants {
    private static final String ROOT = "/";

    @Always
    void holds(Tree tree) {
        assert tree.get(ROOT).exists();
    }
}
