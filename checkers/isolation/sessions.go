package isolation

import "github.com/zoobreak/zoobreak/history/listappend"

// The levels of Daudjee and Salem (Lazy Database Replication with Snapshot Isolation, 2006), under Elle's names. They are no
// part of Levels, because they do not fit into its chain.
const (
	StrongSessionSnapshotIsolation Level = "strong-session-snapshot-isolation"
	StrongSessionSerializable      Level = "strong-session-serializable"
	StrongSnapshotIsolation        Level = "strong-snapshot-isolation"
)

// StrongLevels lists them.
func StrongLevels() []Level {
	return []Level{StrongSessionSnapshotIsolation, StrongSessionSerializable, StrongSnapshotIsolation}
}

// OrdersSessions reports whether the level needs the report of CheckSessions.
func (l Level) OrdersSessions() bool {
	return l == StrongSessionSnapshotIsolation || l == StrongSessionSerializable
}

// OrdersRealTime reports whether the level needs the start and end of each transaction.
func (l Level) OrdersRealTime() bool { return l == StrongSnapshotIsolation || l == StrictSerializable }

// unordered returns the level that forbids the same kinds of anomaly, without the order of sessions or real time.
func (l Level) unordered() Level {
	switch l {
	case StrongSessionSnapshotIsolation, StrongSnapshotIsolation:
		return SnapshotIsolation
	case StrongSessionSerializable, StrictSerializable:
		return Serializable
	}
	return l
}

// CheckSessions is Check with the order of each session in place of real time. Sessions names that of each transaction, and
// the history has the transactions of one session in their order. The report says nothing about a level that orders real time.
func CheckSessions(h *History, sessions []string) (*Report, error) {
	return (&checker{History: h, sessions: sessions}).run(defaultBudget)
}

// addSessions leads from each committed transaction to the next of its session. One of unknown outcome may commit at any
// later time, so it precedes none. The junction keeps the edge apart from an rw edge between the same transactions.
func (b *builder) addSessions() {
	latest := map[string]place{}
	for t, session := range b.sessions {
		txn := place{txn: int32(t)}
		if junction, found := latest[session]; found && b.committed[t] {
			b.link(junction, txn, onward)
		}
		if b.Txns[t].Status == listappend.Committed {
			latest[session] = b.newJunction()
			b.link(txn, latest[session], Session)
		}
	}
}
