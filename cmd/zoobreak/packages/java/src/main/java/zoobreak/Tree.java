package zoobreak;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The committed state of ZooKeeper, as a property sees it. It is read-only, and it and its nodes are valid until the property returns.
 * Paths and patterns are absolute, and include a client's chroot.
 */
public final class Tree {
    private final Pipe pipe;
    private final Map<Integer, List<String>> processes = new ConcurrentHashMap<>();
    private int listed;
    private volatile boolean expired;

    Tree(Pipe pipe) {
        this.pipe = pipe;
    }

    /** Returns the node at a path, which need not exist. */
    public Znode get(String path) {
        Znode node = new Znode(this, path, Znode.NOW);
        node.exists(); // zoobreak counts this as a read, and checks the path
        return node;
    }

    /** Returns the children of a node, sorted by name. A missing node has none. */
    public List<Znode> children(String path) {
        return nodes("children", path);
    }

    /** Returns the nodes that match a pattern. A star matches any part of one name, ? one character, and [a-z] one of a class. */
    public List<Znode> glob(String pattern) {
        return nodes("glob", pattern);
    }

    /** Returns the nodes that match a pattern, and that the last transaction created, set or deleted. */
    public List<Change> changes(String pattern) {
        List<Change> changes = new ArrayList<>();
        for (Znode after : nodes("changes", pattern)) {
            changes.add(new Change(new Znode(this, after.path(), Znode.BEFORE), after));
        }
        return changes;
    }

    /** Returns the {@link Client#index()} of the process whose session made the last transaction, or ended with it. It is 0 for none. */
    public int author() {
        return process(request("author"));
    }

    /** Returns the role in a scenario file of a process that {@link #author()} or {@link Znode#owner()} has returned, or "". */
    public String role(int process) {
        return processes.containsKey(process) ? Words.text(processes.get(process).get(1)) : "";
    }

    /** Returns the number of such a process within its role, from 1, or 0. */
    public int instance(int process) {
        return processes.containsKey(process) ? Integer.parseInt(processes.get(process).get(2)) : 0;
    }

    /** Takes the index, the role and the instance of a process, and returns the index. */
    int process(List<String> words) {
        int index = Integer.parseInt(words.get(0));
        processes.put(index, words);
        return index;
    }

    private synchronized List<Znode> nodes(String verb, String argument) {
        List<String> paths = request(verb, argument);
        Listing listing = new Listing(this, listed, paths.size());
        listed += paths.size();
        List<Znode> nodes = new ArrayList<>(paths.size());
        for (String path : paths) {
            nodes.add(new Znode(this, Words.text(path), Znode.NOW, listing, nodes.size()));
        }
        return nodes;
    }

    /** Returns the words of the answer, still encoded. */
    List<String> request(String... words) {
        requireValid();
        return pipe.request(words);
    }

    void noteRead(int number) {
        pipe.noteRead(number);
    }

    void requireValid() {
        if (expired) {
            throw new IllegalStateException("a Tree and its nodes are valid only until the property returns; use changes() to compare with the past");
        }
    }

    void expire() {
        expired = true;
    }
}
