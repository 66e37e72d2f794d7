package witness

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Name is the checker's.
const Name = "witness"

// The rules. Their letters: of a session's transport, of writes, reads, notifications, sessions,
// and znodes.
const (
	ReplyOrder     = "T1-reply-order"
	OneImage       = "T2-one-image"
	ZxidOrder      = "T3-zxid-order"
	OneZxid        = "W1-one-zxid"
	RealTime       = "W2-real-time"
	ClientOrder    = "W3-client-order"
	LegalAnswer    = "W4-legal-answer"
	AllOrNothing   = "W4-all-or-nothing"
	Persists       = "W5-persists"
	AtMostOnce     = "W6-at-most-once"
	OverIsOver     = "W7-over-is-over"
	NoFuture       = "R1-no-future"
	StateOfZxid    = "R2-state-of-zxid"
	OwnWrites      = "R3-own-writes"
	SyncThenRead   = "R5-sync-then-read"
	Timely         = "R7-timely"
	OutageNoticed  = "R8-outage-noticed"
	WatchOnce      = "N1-watch-once"
	EventFirst     = "N2-event-first"
	NothingMissed  = "N3-nothing-missed"
	WatchCause     = "N4-watch-cause"
	WatchOrder     = "N5-watch-order"
	WaitersTold    = "N6-waiters-told"
	ToldWhenBack   = "N7-told-when-back"
	SilentAway     = "N8-silent-while-away"
	TimeoutGranted = "S1-timeout-granted"
	NoEarlyEnd     = "S2-no-early-end"
	SilentEnds     = "S3-silent-ends"
	ToldOfEnd      = "S4-told-of-end"
	Ephemerals     = "S5-ephemerals"
	MovedRefused   = "S6-moved-refused"
	VersionsCount  = "Z1-versions-count"
	SequenceGrows  = "Z2-sequence-grows"
	ContainerIdle  = "Z3-container-idle"
	PathRefused    = "Z4-path-refused"
	StatFields     = "Z5-stat-fields"
	IdleRemoved    = "Z6-idle-removed"
)

// threat is what endangers a rule. Most answers do that to several, so threats are counted by number.
type threat uint8

// The threats.
const (
	answered threat = iota
	newEpoch
	overlap
	refusal
	multiDone
	outcomeUnknown
	sessionOver
	staleRead
	readAfterWrite
	readAfterSync
	eventTold
	changeAwaited
	ranOut
	sessionBegun
	sessionOverAwaited
	clientDied
	sessionMoved
	noPath
	numbered
	versionRaised
	removedByItself
	silence
	changedAway
	cutOffWaiting
	emptied
	threatsCount
)

var threatNames = [threatsCount]string{
	answered:           "answer with a zxid",
	newEpoch:           "epoch changed",
	overlap:            "write beside another",
	refusal:            "write refused",
	multiDone:          "multi succeeded",
	outcomeUnknown:     "write of unknown outcome",
	sessionOver:        "session ended",
	staleRead:          "read behind the newest write",
	readAfterWrite:     "read after a write of one's own",
	readAfterSync:      "read after sync",
	eventTold:          "event told",
	changeAwaited:      "watched change shown by an answer",
	ranOut:             "session ran out of time",
	sessionBegun:       "session connected",
	sessionOverAwaited: "session ended while somebody waited",
	clientDied:         "client died",
	sessionMoved:       "session moved",
	noPath:             "node asked for by what is no path",
	numbered:           "sequential node made",
	versionRaised:      "data changed",
	removedByItself:    "node removed by a server",
	silence:            "connection fell silent",
	changedAway:        "watched change while its client was away",
	cutOffWaiting:      "disconnected while somebody waited",
	emptied:            "container without its last child",
}

func rule(id string, severity checkers.Severity, by threat, quote string) checkers.Rule {
	class := outcome.Bug
	if severity == checkers.Weakness {
		class = outcome.Limitation
	}
	return checkers.Rule{ID: id, Checker: Name, Quote: quote, Class: class, Severity: severity, Threat: threatNames[by]}
}

var rules = []checkers.Rule{
	rule(ReplyOrder, checkers.Safety, answered, "The requests of a session are answered in the order in which it sent them."),
	rule(OneImage, checkers.Safety, answered, "Single system image: a client never sees an older view of the service than it has seen, whichever server it is connected to."),
	rule(ZxidOrder, checkers.Metadata, newEpoch, "Zxids are the total order of all changes: within an epoch each transaction has the next one."),
	rule(OneZxid, checkers.Metadata, answered, "Each change has a unique zxid."),
	rule(RealTime, checkers.Safety, overlap, "Writes are linearizable: one that was answered before another was asked for stands before it."),
	rule(ClientOrder, checkers.Safety, overlap, "Sequential consistency: updates from a client are applied in the order in which they were sent."),
	rule(LegalAnswer, checkers.Safety, refusal, "An update is answered as one sequential service would answer it, at the place that its zxid gives it."),
	rule(AllOrNothing, checkers.Safety, multiDone, "Atomicity: updates either succeed or fail; there are no partial results."),
	rule(Persists, checkers.Safety, answered, "Reliability: once an update has been applied, it persists from that time forward until a client overwrites it."),
	rule(AtMostOnce, checkers.Safety, outcomeUnknown, "A request takes effect at most once, whether or not its client was told."),
	rule(OverIsOver, checkers.Safety, sessionOver, "Nothing happens in a session behind its end."),
	rule(NoFuture, checkers.Safety, staleRead, "No answer shows a change that nobody had asked for when it came."),
	rule(StateOfZxid, checkers.Safety, staleRead, "A read shows the state of all changes up to its zxid, and of no others."),
	rule(OwnWrites, checkers.Safety, readAfterWrite, "A client sees its own updates: a read that it sends behind one shows it."),
	rule(SyncThenRead, checkers.Weakness, readAfterSync, "A read behind a sync shows what was answered to anybody before. ZooKeeper warns that a sync is no quorum operation, so this fails while a deposed leader believes that it leads."),
	rule(Timely, checkers.Safety, staleRead, "The clients' view of the system is guaranteed to be up-to-date within a certain time bound; either system changes will be seen by a client within this bound, or the client will detect a service outage."),
	rule(OutageNoticed, checkers.Safety, silence, "A client that hears nothing within the bound in which it sees changes detects a service outage: it is told that it is disconnected."),
	rule(WatchOnce, checkers.Safety, eventTold, "A watch that a read leaves is a one-time trigger."),
	rule(EventFirst, checkers.Safety, changeAwaited, "A client sees the watch event for a node before it sees the new data that corresponds to it."),
	rule(NothingMissed, checkers.Safety, changeAwaited, "Whoever watches is told of the first change while its client is connected, and a watch that stays of every one."),
	rule(WatchCause, checkers.Safety, eventTold, "A watch is told of changes that have happened since it was left, and of nothing else."),
	rule(WatchOrder, checkers.Safety, eventTold, "The order of watch events is the order of the updates as the service saw them."),
	rule(WaitersTold, checkers.Safety, sessionOverAwaited, "Whoever waits for a watch is told when its session is over: nothing else will come."),
	rule(ToldWhenBack, checkers.Safety, changedAway, "When a client reconnects, its watches are registered again and triggered if needed. Only a watch for a node that is not there may miss one that came and went."),
	rule(SilentAway, checkers.Safety, cutOffWaiting, "While a client is disconnected no watch tells it anything, until the connection is there again."),
	rule(TimeoutGranted, checkers.Safety, sessionBegun, "The timeout of a session is at least 2 times the tick, and at most 20 times."),
	rule(NoEarlyEnd, checkers.Safety, ranOut, "The service ends no session of which it has heard within its timeout."),
	rule(SilentEnds, checkers.Progress, clientDied, "The service ends a session of which it does not hear within its timeout."),
	rule(ToldOfEnd, checkers.Safety, sessionOver, "A client is told that its session has expired only if the service has ended it."),
	rule(Ephemerals, checkers.Safety, sessionOver, "Ephemeral nodes exist as long as the session that made them, and have no children."),
	rule(MovedRefused, checkers.Safety, sessionMoved, "What comes by the connection that a session has left is refused."),
	rule(VersionsCount, checkers.Safety, versionRaised, "Each change of a node's data raises its version by one."),
	rule(SequenceGrows, checkers.Safety, numbered, "The number of a sequential node is unique to its parent, and higher than those before it."),
	rule(PathRefused, checkers.Safety, noPath, "Nodes have absolute paths without empty, relative or unprintable names; any other is refused."),
	rule(StatFields, checkers.Metadata, answered, "The Stat of a node names the changes that made it, wrote it and gave or took its children, and counts them."),
	rule(ContainerIdle, checkers.Safety, removedByItself, "A server removes by itself only nodes without children."),
	rule(IdleRemoved, checkers.Progress, emptied, "A container whose last child is gone is removed at some point in the future."),
}

// Rules returns every rule.
func Rules() []checkers.Rule { return slices.Clone(rules) }
