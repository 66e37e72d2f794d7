package zoobreak;

import java.util.List;

/** A node of a {@link Tree}. One that does not exist has only its path and its name. */
public final class Znode {
    static final String NOW = "now";
    static final String BEFORE = "before";

    private final Tree tree;
    private final String path;
    private final String when;
    private final Listing listing; // null unless it is from a list
    private final int index;
    /** Requested at its first use, so that a property that reads only names does not run again when data changes. */
    private volatile List<String> content;

    Znode(Tree tree, String path, String when) {
        this(tree, path, when, null, 0);
    }

    Znode(Tree tree, String path, String when, Listing listing, int index) {
        this.tree = tree;
        this.path = path;
        this.when = when;
        this.listing = listing;
        this.index = index;
    }

    /** Returns the whole path. */
    public String path() {
        return path;
    }

    /** Returns the last element of the path. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Reports whether there is such a node. */
    public boolean exists() {
        return content().get(0).equals("true");
    }

    /** Returns the data, which is never null. */
    public byte[] data() {
        return Words.bytes(content().get(1));
    }

    /** Returns the data as UTF-8. */
    public String text() {
        return Words.text(content().get(1));
    }

    /** Returns the {@link Client#index()} of the process that owns an ephemeral node. It is 0 for any other node. */
    public int owner() {
        return tree.process(content().subList(2, 5));
    }

    /** Returns what a client would be told about the node. */
    public Stat stat() {
        return new Stat(tree.request("stat", when, path));
    }

    private List<String> content() {
        tree.requireValid();
        if (content == null) {
            content = listing == null ? tree.request("node", when, path) : listing.content(index, path);
        }
        return content;
    }

    /** Two nodes are equal if they have the same path, on the same side of the last transaction. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Znode && path.equals(((Znode) other).path) && when.equals(((Znode) other).when);
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    /** Returns the path. */
    @Override
    public String toString() {
        return path;
    }
}
