package zoobreak;

/** A node that the last transaction wrote. A created node did not exist before, and a deleted one does not exist after. */
public final class Change {
    private final Znode before;
    private final Znode after;

    Change(Znode before, Znode after) {
        this.before = before;
        this.after = after;
    }

    /** Returns the node as it was before the transaction. */
    public Znode before() {
        return before;
    }

    /** Returns the node as it is now. */
    public Znode after() {
        return after;
    }

    /** Returns the path. */
    @Override
    public String toString() {
        return after.path();
    }
}
