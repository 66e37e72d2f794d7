package zoobreak;

import java.util.Collections;
import java.util.List;

/** The nodes that one request has listed. A property that reads a few of them usually reads all, so it then gets all in one request. */
final class Listing {
    private static final int SINGLE_READS = 4;
    private static final int WORDS_OF_NODE = 5;

    private final Tree tree;
    private final int first;
    private final int size;
    private int reads;
    private List<String> contents = Collections.emptyList();

    /** First is the number that its first node has among all that the call has listed. */
    Listing(Tree tree, int first, int size) {
        this.tree = tree;
        this.first = first;
        this.size = size;
    }

    synchronized List<String> content(int index, String path) {
        if (reads++ == SINGLE_READS && size > 2 * SINGLE_READS) {
            contents = tree.request("peek", Integer.toString(first), Integer.toString(size));
        }
        if (index * WORDS_OF_NODE >= contents.size()) {
            return tree.request("node", Znode.NOW, path);
        }
        tree.noteRead(first + index);
        return contents.subList(index * WORDS_OF_NODE, (index + 1) * WORDS_OF_NODE);
    }
}
