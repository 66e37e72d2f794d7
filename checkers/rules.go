package checkers

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Severity says what a broken rule costs.
type Severity string

// The severities.
const (
	Safety   Severity = "safety"              // something wrong happened
	Progress Severity = "liveness"            // something right never happened
	Weakness Severity = "documented weakness" // what the documentation warns of happened
	Metadata Severity = "metadata only"       // what comes beside the answers is wrong: zxids, Stats
)

// Rule is one guarantee.
type Rule struct {
	ID       string
	Checker  string        // the name of the checker that judges it
	Quote    string        // the guarantee, in one sentence; findings quote it
	Class    outcome.Class // of a finding that no evidence excuses
	Severity Severity
	// Threat names the occurrence that endangers the guarantee: where it never
	// happened, the guarantee was not put to the test.
	Threat string
}

// The threats.
const (
	leaderChanged    = "leader changed"
	stoppedAfterAck  = "server stopped after an acknowledged write"
	faultBeforeHeal  = "fault before healing"
	brokenToTheEnd   = "server broken to the end"
	lostWhileHeld    = declared.HolderDeposed
	lostWhileAcquire = "session lost while acquiring"
	staleRejected    = "stale token rejected"
	lockCallFailed   = declared.LockCallFailed
	sessionMoved     = "session moved"
	writeRefused     = "write refused"
	multiFailed      = "multi failed"
	eventTold        = "event told"
	sessionEnded     = "session ended"
	sessionRanOut    = "session ran out of time"
	readReadOnly     = "read without a leader"
	writtenReadOnly  = "write without a leader"
	ownSessionUsed   = "session of one server used"
	syncAnswered     = "sync answered"
	outcomeUnknown   = "outcome unknown"
)

// The names of the checkers.
const (
	agreementChecker  = "agreement"
	durabilityChecker = "durability"
	livenessChecker   = "liveness"
	coreChecker       = "core-liveness"
	effectsChecker    = "effects"
	fencedChecker     = "fenced-effects"
	beliefChecker     = "belief"
	phantomChecker    = "phantom"
	orphanChecker     = "orphan"
	lockChecker       = "lock"
	repliesChecker    = "replies"
	callsChecker      = "calls"
)

// The rules.
const (
	prefixAgreement = "prefix-agreement"
	epochUnique     = "epoch-unique"
	ackedDurable    = "acked-write-durable"
	progressHealed  = "progress-after-heal"
	progressCore    = "progress-of-quorum"
	meEffect        = "ME-effect"
	meEffectFenced  = "ME-effect-fenced"
	meBelief        = "ME-belief"
	phantomAcquire  = "U6-phantom-acquire"
	orphanNode      = "U7-orphan-node"
	linearizable    = "lock-linearizable"

	replyOrder        = "O6-reply-order"
	sessionMonotonic  = "O7-session-monotonic"
	replyZxid         = "O7-reply-zxid"
	ephemeralContract = "O9-ephemeral-contract"
	watchContract     = "O10-watch-contract"
	multiAtomic       = "O12-multi-atomic"
	semanticModel     = "O16-semantic-model"
	askedOnce         = "O16-asked-once"
	sessionLife       = "O17-session-life"
	readOnlyRule      = "O7-read-only"
	ownSession        = "O17-own-session"
	sessionEnds       = "O17-session-ends"
	sessionOwner      = "O17-session-owner"
	syncFresh         = "O7-sync"

	definiteOutcome = "definite-outcome"
)

var rules = []Rule{
	{prefixAgreement, agreementChecker, "All servers apply the same transactions in the same order: equal zxid, equal tree.", outcome.Bug, Safety, leaderChanged},
	{epochUnique, agreementChecker, "At most one leader is ever established in an epoch.", outcome.Bug, Safety, leaderChanged},
	{ackedDurable, durabilityChecker, "Once an update has been applied, it will persist from that time forward until a client overwrites the update.", outcome.Bug, Safety, stoppedAfterAck},
	{progressHealed, livenessChecker, "After the last fault, the servers elect one leader, commit writes and catch up.", outcome.Bug, Progress, faultBeforeHeal},
	{progressCore, coreChecker, "A healthy quorum elects a leader and commits writes, whatever is wrong with the other servers.", outcome.Bug, Progress, brokenToTheEnd},
	{meEffect, effectsChecker, "Only the holder of a lock changes what the lock protects, so no update is lost.", outcome.Bug, Safety, lostWhileHeld},
	{meEffectFenced, fencedChecker, "A resource that checks fencing tokens rejects any token older than one it has seen, and loses no update.", outcome.Bug, Safety, staleRejected},
	{meBelief, beliefChecker, "At any snapshot in time no two clients think they hold the same lock.", outcome.Bug, Weakness, lostWhileHeld},
	{phantomAcquire, phantomChecker, "When a lock call succeeds, the caller has the lock.", outcome.Bug, Safety, lostWhileAcquire},
	{orphanNode, orphanChecker, "A failed lock or unlock call leaves no node behind, because that node would block all other clients.", outcome.Bug, Progress, lockCallFailed},
	{linearizable, lockChecker, "Grants, releases and session ends of a lock are linearizable, with one holder at a time and increasing tokens.", outcome.Bug, Safety, lostWhileHeld},
	{replyOrder, repliesChecker, "Each request of a connection gets one reply, in the order of the requests.", outcome.Bug, Safety, writeRefused},
	{sessionMonotonic, repliesChecker, "A session never sees an older state than before, even after its client moves to another server.", outcome.Bug, Safety, sessionMoved},
	{replyZxid, repliesChecker, "A write's reply has the zxid of its transaction, and a read's reply the last zxid that its server had applied.", outcome.Bug, Safety, writeRefused},
	{ephemeralContract, repliesChecker, "Closing a session deletes all its ephemeral nodes and no other node.", outcome.Bug, Safety, sessionEnded},
	{watchContract, repliesChecker, "A client is notified of every watched change that it may read: once, in order, and before any reply that shows the change.", outcome.Bug, Safety, eventTold},
	{multiAtomic, repliesChecker, "A multi is atomic, and reports which operation failed and why.", outcome.Bug, Safety, multiFailed},
	{semanticModel, repliesChecker, "Every reply matches that of a sequential service that applies the transactions in order.", outcome.Bug, Safety, writeRefused},
	{askedOnce, repliesChecker, "Every transaction comes from a request, and every request becomes at most one transaction.", outcome.Bug, Safety, sessionMoved},
	{readOnlyRule, repliesChecker, "A server without a leader serves only clients that allow read-only mode, tells them so, and shows them the state at the end of its log.", outcome.Bug, Safety, readReadOnly},
	{ownSession, repliesChecker, "A local session exists on one server only, and ends when that server leaves its role.", outcome.Bug, Safety, ownSessionUsed},
	{sessionEnds, repliesChecker, "A session whose client is silent expires, even if the leader changes.", outcome.Bug, Progress, sessionRanOut},
	{sessionLife, repliesChecker, "No session expires before its timeout, and none is usable after it has ended.", outcome.Bug, Safety, sessionRanOut},
	{sessionOwner, repliesChecker, "The writes of a session are applied in the order in which they were sent, and only from the connection that resumed it last.", outcome.Bug, Safety, sessionMoved},
	{syncFresh, repliesChecker, "A server replies to a sync only when it has everything that any client had seen before the sync was sent.", outcome.Bug, Safety, syncAnswered},
	{definiteOutcome, callsChecker, "A successful write took effect and a failed one did not, unless its error says that the outcome is unknown.", outcome.Bug, Safety, outcomeUnknown},
}

// Rules returns every rule, in the order of All.
func Rules() []Rule { return slices.Clone(rules) }

func mustRule(id string) Rule { return ruleOf(rules, id) }

func ruleOf(rules []Rule, id string) Rule {
	i := slices.IndexFunc(rules, func(r Rule) bool { return r.ID == id })
	if i < 0 {
		panic("checkers: no rule is called " + id)
	}
	return rules[i]
}
