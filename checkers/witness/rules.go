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
	rule(ReplyOrder, checkers.Safety, answered, "The requests of a session get their replies in the order in which they were sent."),
	rule(OneImage, checkers.Safety, answered, "Single system image: a client never sees an older state than it has already seen, whichever server it connects to."),
	rule(ZxidOrder, checkers.Metadata, newEpoch, "Zxids totally order all changes, and are consecutive within an epoch."),
	rule(OneZxid, checkers.Metadata, answered, "Each change has a unique zxid."),
	rule(RealTime, checkers.Safety, overlap, "Writes are linearizable: one that returned before another was sent is ordered before it."),
	rule(ClientOrder, checkers.Safety, overlap, "Sequential consistency: updates from a client are applied in the order in which they were sent."),
	rule(LegalAnswer, checkers.Safety, refusal, "An update has the result that a sequential service would give at its position in zxid order."),
	rule(AllOrNothing, checkers.Safety, multiDone, "Atomicity: updates either succeed or fail; there are no partial results."),
	rule(Persists, checkers.Safety, answered, "Reliability: once an update has been applied, it persists from that time forward until a client overwrites it."),
	rule(AtMostOnce, checkers.Safety, outcomeUnknown, "A request takes effect at most once, whether or not its client got a reply."),
	rule(OverIsOver, checkers.Safety, sessionOver, "No request of a session takes effect after the session has ended."),
	rule(NoFuture, checkers.Safety, staleRead, "No reply shows a change that had not been requested yet."),
	rule(StateOfZxid, checkers.Safety, staleRead, "A read shows the state of all changes up to its zxid, and of no others."),
	rule(OwnWrites, checkers.Safety, readAfterWrite, "Read your writes: a read sees the earlier updates of the same client."),
	rule(SyncThenRead, checkers.Weakness, readAfterSync, "A read after a sync sees every write acknowledged before the sync. ZooKeeper warns that sync is not a quorum operation, so this can fail while a deposed leader still considers itself leader."),
	rule(Timely, checkers.Safety, staleRead, "The clients' view of the system is guaranteed to be up-to-date within a certain time bound; either system changes will be seen by a client within this bound, or the client will detect a service outage."),
	rule(OutageNoticed, checkers.Safety, silence, "A client that receives nothing within the timeliness bound detects the outage and reports a disconnection."),
	rule(WatchOnce, checkers.Safety, eventTold, "A watch set by a read is a one-time trigger."),
	rule(EventFirst, checkers.Safety, changeAwaited, "A client sees the watch event for a node before it sees the new data that corresponds to it."),
	rule(NothingMissed, checkers.Safety, changeAwaited, "While its client is connected, a watch fires for the first change, and a persistent watch for every change."),
	rule(WatchCause, checkers.Safety, eventTold, "A watch fires only for changes that happened after it was set."),
	rule(WatchOrder, checkers.Safety, eventTold, "The order of watch events is the order of the updates as the service saw them."),
	rule(WaitersTold, checkers.Safety, sessionOverAwaited, "A program that waits for a watch is notified when its session ends."),
	rule(ToldWhenBack, checkers.Safety, changedAway, "When a client reconnects, its watches are registered again and triggered if needed. Only an exists watch may miss a node that was created and deleted in between."),
	rule(SilentAway, checkers.Safety, cutOffWaiting, "No watch fires while its client is disconnected."),
	rule(TimeoutGranted, checkers.Safety, sessionBegun, "A session timeout is between 2 and 20 ticks."),
	rule(NoEarlyEnd, checkers.Safety, ranOut, "The service does not expire a session that was active within its timeout."),
	rule(SilentEnds, checkers.Progress, clientDied, "The service expires a session that is silent for its timeout."),
	rule(ToldOfEnd, checkers.Safety, sessionOver, "A client is notified that its session expired only if the service has closed it."),
	rule(Ephemerals, checkers.Safety, sessionOver, "Ephemeral nodes exist as long as the session that created them, and have no children."),
	rule(MovedRefused, checkers.Safety, sessionMoved, "After a session moves to another server, requests on its old connection are rejected."),
	rule(VersionsCount, checkers.Safety, versionRaised, "Each change of a node's data raises its version by one."),
	rule(SequenceGrows, checkers.Safety, numbered, "The number of a sequential node is unique to its parent, and higher than those before it."),
	rule(PathRefused, checkers.Safety, noPath, "Paths are absolute, without empty, relative or unprintable names; any other path is rejected."),
	rule(StatFields, checkers.Metadata, answered, "A node's Stat has the zxids, times and counts of its creation, its writes and the changes of its children."),
	rule(ContainerIdle, checkers.Safety, removedByItself, "A server automatically removes only nodes without children."),
	rule(IdleRemoved, checkers.Progress, emptied, "A container whose last child is gone is removed at some point in the future."),
}

// Rules returns every rule.
func Rules() []checkers.Rule { return slices.Clone(rules) }
