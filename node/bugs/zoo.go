package bugs

import (
	"cmp"
	"slices"
)

// The bugs of elections and epochs.
const (
	CounterRunsIntoEpoch Bug = "counter-runs-into-epoch"
	EpochProposedAgain   Bug = "epoch-proposed-again"
	FirstEpochAckCounts  Bug = "first-epoch-ack-counts"
	LeadsBeforeAcks      Bug = "leads-before-acks"
	ObserversCount       Bug = "observers-count"
	TailForgotten        Bug = "tail-forgotten"
)

// The bugs of bringing a learner up to date.
const (
	AcksBeforeHistory  Bug = "acks-before-history"
	DiffInsteadOfTrunc Bug = "diff-instead-of-trunc"
	InformsDiscarded   Bug = "informs-discarded"
	ProposalsDropped   Bug = "proposals-dropped"
)

// The bugs of changing the members, of which each forgets one half.
const (
	ReconfigByNewQuorum Bug = "reconfig-by-new-quorum"
	ReconfigByOldQuorum Bug = "reconfig-by-old-quorum"
)

// The bugs of sessions that one server alone knows.
const (
	CloseStaysLocal Bug = "close-stays-local"
	ReadOnlyRenews  Bug = "read-only-renews"
)

// The bugs of disks.
const (
	AckBeforeSync       Bug = "ack-before-sync"
	EpochWrittenInPlace Bug = "epoch-written-in-place"
	LogsBehindCut       Bug = "logs-behind-cut"
	TruncatesOneOff     Bug = "truncates-one-off"
)

// The bugs of snapshots that are written while transactions are applied.
const (
	DeletedNotKept     Bug = "deleted-not-kept"
	ListsNotHeld       Bug = "lists-not-held"
	SessionsBehindTree Bug = "sessions-behind-tree"
)

// The bugs of sessions, and of what clients are answered and told.
const (
	CheckWrites        Bug = "check-writes"
	ChildWatchByData   Bug = "child-watch-by-data"
	ClosingWrites      Bug = "closing-session-writes"
	EventsForEverybody Bug = "events-for-everybody"
	FailedMultiCounts  Bug = "failed-multi-counts"
	OneModeForBoth     Bug = "one-mode-for-both"
	ReadsShowCommitted Bug = "reads-show-committed"
	RepliesByXid       Bug = "replies-by-xid"
	SessionsUntracked  Bug = "synced-sessions-untracked"
)

// All lists every bug, in order of name.
func All() []Info { return slices.Clone(all) }

var all = sorted(first, ofProtocol, ofService, ofFixes)

func sorted(groups ...[]Info) []Info {
	s := slices.Concat(groups...)
	slices.SortFunc(s, func(a, b Info) int { return cmp.Compare(a.Bug, b.Bug) })
	return s
}

var first = []Info{
	{AckBeforeSync, "", "a server acknowledges a proposal before it is synced to disk, so a power loss can drop an acknowledged write", "acked-write-durable", "servers"},
	{AcksBeforeHistory, "ZOOKEEPER-4685", "a learner acknowledges proposals received during synchronization before it acknowledges NEWLEADER", "legal-messages", "servers"},
	{CheckWrites, "ZOOKEEPER-2623", "a check outside a multi is logged as a transaction that no other server can read", "legal-messages", "wire-calm"},
	{ChildWatchByData, "ZOOKEEPER-1667", "setWatches evaluates a child watch by mzxid, so a reconnecting client is notified of data changes and misses child changes", "O10-watch-contract", "wire-calm"},
	{CloseStaysLocal, "ZOOKEEPER-3471", "the close of a local session that was upgraded to a global one is not replicated, so its nodes remain until it expires", "O7-reply-zxid", "wire"},
	{ClosingWrites, "ZOOKEEPER-1208", "a session counts as closing only once its close is applied, so later requests still create ephemeral nodes that are never deleted", "ephemeral-owner", "edges"},
	{CounterRunsIntoEpoch, "ZOOKEEPER-1277", "a leader's zxid counter overflows into the next epoch", "leadership", "edges"},
	{DeletedNotKept, "ZOOKEEPER-3125, 3145, 3249", "a snapshot in progress omits nodes that are deleted while it is written", "assertion", "servers"},
	{DiffInsteadOfTrunc, "ZOOKEEPER-1154", "a learner with a diverged log is sent a DIFF without a TRUNC, and keeps transactions that no other server has", "prefix-agreement", "handovers"},
	{EpochProposedAgain, "ZOOKEEPER-1343", "a leader proposes an epoch that was already accepted, and servers accept it again", "epoch-accepted-once", "handovers"},
	{EpochWrittenInPlace, "ZOOKEEPER-1653, 2307, 4269", "epoch files are overwritten in place, so a power loss can leave a server that cannot start", "recoverability", "handovers"},
	{EventsForEverybody, "ZOOKEEPER-4799", "watch events are sent to clients that may not read the node", "O10-watch-contract", "wire-calm"},
	{FailedMultiCounts, "ZOOKEEPER-1624", "a failed multi rolls back its nodes but not their parents' sequence counters", "O16-semantic-model", "wire-calm"},
	{FirstEpochAckCounts, "ZOOKEEPER-1192", "a leader starts its epoch after the first ACKEPOCH instead of a quorum", "epoch-quorum", "handovers"},
	{InformsDiscarded, "ZOOKEEPER-1551", "an observer discards transactions that arrive between NEWLEADER and UPTODATE", "tree-equality", "observers"},
	{LeadsBeforeAcks, "ZOOKEEPER-790", "a leader commits its history when a quorum has accepted the epoch, before a quorum has the history", "leader-log-completeness", "handovers"},
	{ListsNotHeld, "ZOOKEEPER-3306, 4846", "a snapshot in progress keeps deleted nodes but not their ACLs, so they get the ACLs of newer nodes", "assertion", "wire"},
	{LogsBehindCut, "ZOOKEEPER-1489", "after a truncation, appends continue at the old end of the log", "recoverability", "handovers"},
	{ObserversCount, "ZOOKEEPER-2959, 769, 764", "observers count in every quorum except votes, so a history commits without a majority of voters", "acked-write-durable", "observers"},
	{OneModeForBoth, "ZOOKEEPER-4475, 4466, 4471", "data and child watches share one mode, so getData also watches children and cancels a persistent child watch", "O10-watch-contract", "wire-calm"},
	{ProposalsDropped, "ZOOKEEPER-4394", "a learner drops uncommitted proposals at NEWLEADER, and cannot handle their COMMIT", "legal-messages", "servers"},
	{ReadOnlyRenews, "ZOOKEEPER-3863", "a read-only server resumes global sessions, which may expire without the client being notified", "O17-own-session", "wire"},
	{ReadsShowCommitted, "ZOOKEEPER-1412", "a read carries the last committed zxid instead of the applied one, so a client that reconnects misses watch events", "O10-watch-contract", "wire-calm"},
	{ReconfigByNewQuorum, "ZOOKEEPER-1699", "during a membership change a quorum of the new members suffices, so the old members can continue without it", "committed-log-durability", "reconfig"},
	{ReconfigByOldQuorum, "ZOOKEEPER-1699", "during a membership change a quorum of the old members suffices, so the new members can elect a leader that lacks committed writes", "committed-log-durability", "reconfig"},
	{RepliesByXid, "ZOOKEEPER-2684", "a transaction is matched to a request by session and xid alone, so it can answer another connection's request", "O7-reply-zxid", "wire-calm"},
	{SessionsBehindTree, "ZOOKEEPER-3144", "a snapshot combines the sessions at its end with the nodes at its start", "assertion", "servers"},
	{SessionsUntracked, "ZOOKEEPER-1367", "a new leader does not track sessions in its unapplied history, so they never expire", "O17-session-ends", "wire"},
	{TailForgotten, "ZOOKEEPER-2845", "a server that starts an election drops the end of its log from memory but not from disk", "prefix-agreement", "handovers"},
	{TruncatesOneOff, "ZOOKEEPER-1156", "a truncation leaves one transaction too many", "recoverability", "handovers"},
}
