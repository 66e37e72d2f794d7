package zoobreak;

import java.util.List;

/** ZooKeeper's stat of a {@link Znode}, without aversion: zoobreak does not record ACLs. */
public final class Stat {
    /** The fields, in the order of ZooKeeper's protocol. */
    private final long[] fields;

    Stat(List<String> words) {
        fields = words.stream().limit(11).mapToLong(Long::parseLong).toArray();
    }

    /** Returns the zxid of the transaction that created the node. */
    public long czxid() {
        return fields[0];
    }

    /** Returns the zxid of the transaction that last set its data. */
    public long mzxid() {
        return fields[1];
    }

    /** Returns when it was created, in simulated milliseconds since 1970. */
    public long ctime() {
        return fields[2];
    }

    /** Returns when its data was last set. */
    public long mtime() {
        return fields[3];
    }

    /** Returns how often its data was set. */
    public int version() {
        return (int) fields[4];
    }

    /** Returns how often its children changed. */
    public int cversion() {
        return (int) fields[5];
    }

    /** Returns the session that owns an ephemeral node, or 0. */
    public long ephemeralOwner() {
        return fields[7];
    }

    /** Returns the length of its data. */
    public int dataLength() {
        return (int) fields[8];
    }

    /** Returns how many children it has. */
    public int numChildren() {
        return (int) fields[9];
    }

    /** Returns the zxid of the transaction that last changed its children. */
    public long pzxid() {
        return fields[10];
    }
}
