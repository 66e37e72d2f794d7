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
	{AckBeforeSync, "", "a server acknowledges a proposal when it is handed to the disk, not when the disk has it; a power failure then takes an acknowledged write with it", "acked-write-durable", "servers"},
	{AcksBeforeHistory, "ZOOKEEPER-4685", "a learner logs and acknowledges proposals of the history that it is being sent as they come, ahead of its acknowledgement of the whole", "legal-messages", "servers"},
	{CheckWrites, "ZOOKEEPER-2623", "a check outside a multi is written as a transaction that no other server can read", "legal-messages", "wire-calm"},
	{ChildWatchByData, "ZOOKEEPER-1667", "setWatches judges a child watch by the last change of the node's data, so that a client that was elsewhere is told of children when the data changed, and of nothing when they did", "O10-watch-contract", "wire-calm"},
	{CloseStaysLocal, "ZOOKEEPER-3471", "whether the end of a session concerns its server only is told from how it began, though it has become global since; its nodes stay until its time runs out", "O7-reply-zxid", "wire"},
	{ClosingWrites, "ZOOKEEPER-1208", "a session counts as closing only when its close is applied: what was sent behind it is still carried out, and leaves ephemeral nodes that nobody deletes", "ephemeral-owner", "edges"},
	{CounterRunsIntoEpoch, "ZOOKEEPER-1277", "a leader whose epoch has no zxids left goes on with those of the next epoch", "leadership", "edges"},
	{DeletedNotKept, "ZOOKEEPER-3125, 3145, 3249", "a snapshot that is being written does not hear of deletions: it lacks nodes that were there when it began", "assertion", "servers"},
	{DiffInsteadOfTrunc, "ZOOKEEPER-1154", "a learner whose log ends between two transactions of the leader's is sent what is behind there, and keeps the end that nobody else has", "prefix-agreement", "handovers"},
	{EpochProposedAgain, "ZOOKEEPER-1343", "an epoch counts as new once more to who has accepted it: a leader proposes it again, and is accepted like the one before", "epoch-accepted-once", "handovers"},
	{EpochWrittenInPlace, "ZOOKEEPER-1653, 2307, 4269", "the files of epochs are emptied and written again, instead of being replaced; a power failure between the two leaves a server that cannot start", "recoverability", "handovers"},
	{EventsForEverybody, "ZOOKEEPER-4799", "whoever watches is told, also of nodes that it may not read", "O10-watch-contract", "wire-calm"},
	{FailedMultiCounts, "ZOOKEEPER-1624", "a multi that failed takes back the nodes that it names, but not the counts of their parents, which number sequential nodes", "O16-semantic-model", "wire-calm"},
	{FirstEpochAckCounts, "ZOOKEEPER-1192", "a leader begins its epoch with the first server that accepts it", "epoch-quorum", "handovers"},
	{InformsDiscarded, "ZOOKEEPER-1551", "an observer forgets what it is informed of between NEWLEADER and UPTODATE, and goes on with what comes next", "tree-equality", "observers"},
	{LeadsBeforeAcks, "ZOOKEEPER-790", "a leader takes its history for committed when a quorum has accepted its epoch, not when a quorum has that history", "leader-log-completeness", "handovers"},
	{ListsNotHeld, "ZOOKEEPER-3306, 4846", "a snapshot that is being written keeps deleted nodes, and not their ACLs: they get those of newer nodes", "assertion", "wire"},
	{LogsBehindCut, "ZOOKEEPER-1489", "what is logged behind a cut goes to where the log had ended before it", "recoverability", "handovers"},
	{ObserversCount, "ZOOKEEPER-2959, 769, 764", "observers count in every quorum but that of votes, so that a history comes into force which no majority of the voters has", "acked-write-durable", "observers"},
	{OneModeForBoth, "ZOOKEEPER-4475, 4466, 4471", "a watch has one mode for a node and its children: a getData with a watch sees the children too, once, and ends what a persistent watch saw of them", "O10-watch-contract", "wire-calm"},
	{ProposalsDropped, "ZOOKEEPER-4394", "a learner drops, at NEWLEADER, the proposals that are not committed by then, and knows nothing of them when their COMMIT comes", "legal-messages", "servers"},
	{ReadOnlyRenews, "ZOOKEEPER-3863", "a server that finds no leader lets clients go on with sessions of the ensemble, which may have ended, or end with nobody telling them", "O17-own-session", "wire"},
	{ReadsShowCommitted, "ZOOKEEPER-1412", "a read is stamped with the last zxid that its server knows to be committed, not with that of the tree which it has read; a client that moves then arms its watches from too late on", "O10-watch-contract", "wire-calm"},
	{ReconfigByNewQuorum, "ZOOKEEPER-1699", "while the members change, a quorum of the new ones is enough; of the old ones a quorum may know nothing of it, and go on", "committed-log-durability", "reconfig"},
	{ReconfigByOldQuorum, "ZOOKEEPER-1699", "while the members change, a quorum of the old ones is enough; of the new ones a quorum may lack what is committed, and lead", "committed-log-durability", "reconfig"},
	{RepliesByXid, "ZOOKEEPER-2684", "a transaction answers the request that has its session and its xid, also if that came by another connection of the session, and is another request", "O7-reply-zxid", "wire-calm"},
	{SessionsBehindTree, "ZOOKEEPER-3144", "a snapshot has the sessions that there are when it is written, with the nodes that there were when it began", "assertion", "servers"},
	{SessionsUntracked, "ZOOKEEPER-1367", "a leader does not track the sessions that came with its history and were not applied yet: nobody ends them", "O17-session-ends", "wire"},
	{TailForgotten, "ZOOKEEPER-2845", "a server that looks for a leader forgets the end of its log, which its disk keeps", "prefix-agreement", "handovers"},
	{TruncatesOneOff, "ZOOKEEPER-1156", "a cut leaves one transaction too many in the log", "recoverability", "handovers"},
}
