package example;

import zoobreak.Always;
import zoobreak.Tree;
import zoobreak.Znode;

/** A property that reads a part of a long list. */
public class Lists {
    @Always
    void follows(Tree tree) {
        tree.children("/");
        tree.get(tree.children("/t").stream().limit(7).map(Znode::text).reduce("/", String::concat));
    }
}
