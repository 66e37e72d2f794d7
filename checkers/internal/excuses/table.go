package excuses

import "github.com/zoobreak/zoobreak/history/held"

// Row is one excuse. Its result is a limitation for the kinds in Limits, a warning if it has a Remedy, and otherwise a pass.
type Row struct {
	Name          string
	About, Limits Kind
	When          string // follows "9 overlaps of leaders, each"
	Remedy        string
	Shape         string // ends the signature of an overlap
	// Defect is the id under which a defect of a client library is counted, and Text describes it.
	Defect, Text string

	find func(*held.Index, *Case) *Evidence
}

const (
	inferred = NodeOverlap | LeaderOverlap
	ofLocks  = LockOverlap | LostUpdate
	overlap  = ofLocks | inferred
	stuck    = Stall | OwedItem | FalseBelief | Hang

	withoutLease     = "without a lease"
	afterSessionLoss = "after session loss"
)

// Table has every excuse. The first row that finds its evidence applies. docs/reference/checks.md lists them too.
var Table = []Row{
	{Name: "stopping", About: inferred, find: toldToStop, When: "after the programs were told to stop"},
	{Name: "forced-expiry", About: overlap, find: endedByForce, When: "after a session or lease was ended without warning"},
	{Name: "node-deleted", About: inferred, find: deletedByOutsider, When: "after an outsider deleted the holder's node"},
	{
		Name: "same-token", About: LeaderOverlap, find: deposedWithSameToken, When: "with the same token for both",
		Remedy: "declare a token that grows with each term, such as the czxid or revision of the leader's node; fencing cannot tell equal ones apart",
	},
	{Name: "fenced", About: LeaderOverlap | Overstay, find: fenced, When: "with a fencing token"},
	{Name: "paused", About: inferred, find: deposedWhilePaused, When: "while the old one was paused"},
	{
		Name: "session-lost", About: overlap, Limits: ofLocks, find: sessionLost,
		When: "after the old one lost its session", Shape: afterSessionLoss,
	},
	{
		Name: "lease-expired", About: overlap, Limits: ofLocks, find: leaseExpired,
		When: "after the old one's lease ran out", Shape: "after lease expiry",
	},
	{
		Name: "unseen-lease", About: overlap, Limits: ofLocks, find: faultOnUnseenLease,
		When: "after a fault that may have ended an undeclared lease", Shape: withoutLease,
		Remedy: "declare each request for the lease (lease TTL and lease-granted, or p.Lease), so that an expiry can be told from a bug; " +
			"or the fencing token (leading PATH TOKEN, or p.LeadingWith)",
	},

	{Name: "stopped-clock", About: Overstay, find: delayedBy(stoppages), When: "while the holder was paused or its clock was wrong"},
	{Name: "in-a-call", About: Overstay, find: inACall, When: "while the holder was blocked in a call"},
	{Name: "unreachable", About: Overstay, find: delayedBy(obstacles), When: "while the service could not notify the holder"},
	{
		Name: "silence-unnoticed", About: Overstay, find: silenceUnnoticed, When: "because the client library did not notice a silent server",
		Defect: "known defect of kazoo: no disconnect while it keeps sending",
		Text:   "each request puts off the next ping, so a client that sends without waiting for replies never notices a silent server",
		Remedy: "this is a defect of the library, known in kazoo: wait for each reply with a timeout and step down without it, or use a fencing token",
	},
	{
		Name: "perhaps-in-a-call", About: Overstay, find: perhapsInACall, When: "while the holder may have been blocked in a call",
		Remedy: "declare the release from a listener, as soon as the connection is in doubt (SUSPENDED), and not only at LOST; or use a fencing token",
	},
	{Name: "leads-until-lost", About: Overstay, Limits: Overstay, find: leadsUntilLost},
	{Name: "late-callback", About: DeadGrant, find: lateCallback, When: "corrected by the next callback"},
	{Name: "party-lost", About: EarlyLeave, find: partyLost, When: "after a party died or lost its session"},

	{Name: "session-left-open", About: Stall | OwedItem, find: sessionLeftOpen, When: "after a program returned without closing its session"},
	{Name: "consumer-killed", About: OwedItem, find: consumerKilled, When: "after a consumer of an at-most-once queue was killed"},
	{
		Name: "no-consumer", About: OwedItem, find: noConsumer, When: "with no consumer left",
		Remedy: "keep a consumer running until it is told to stop, so that a lost item can be told from one that waits",
	},
	{
		Name: "not-yet", About: Stall | OwedItem, find: notYet, When: "still open when the run stopped waiting",
		Remedy: "to wait longer, raise the setting settle",
	},
	{
		Name: "event-lost", About: stuck, find: eventLostIn(true), When: "because go-zookeeper/zk lost a watch event",
		Defect: "known defect of go-zookeeper/zk: event lost in a reconnect",
		Text: "it sends queued requests before setWatches, and their replies raise its last zxid; if the connection breaks again, " +
			"the next setWatches does not ask for the change that it has missed",
		Remedy: "this is a known defect of go-zookeeper/zk: to work around it, read all watched nodes again after each reconnect",
	},
	{
		Name: "event-lost", About: stuck, find: eventLostIn(false), When: "because the client library lost a watch event",
		Defect: "defect of the client library: event lost in a reconnect",
		Text:   "its setWatches carries a zxid beyond a change of which it was never notified",
		Remedy: "this is a defect of the client library: to work around it, read all watched nodes again after each reconnect",
	},
	{
		Name: "slow-handshake", About: FalseBelief | Hang, find: slowHandshake, When: "because go-zookeeper/zk waited long for a handshake",
		Defect: "known defect of go-zookeeper/zk: slow handshake timeout",
		Text: "when a server accepts the connection and then dies, all calls wait for 10 receive timeouts (27 s with a 4 s session) " +
			"although other servers would answer",
	},
	{
		Name: "double-create", About: stuck, find: doubleCreate, When: "because go-zookeeper/zk created a node twice",
		Defect: "known defect of go-zookeeper/zk: protected create makes two nodes",
		Text: "when the connection breaks during CreateProtectedEphemeralSequential, which Lock uses, it may look for its node before the create " +
			"has been applied, and create a second one; the first stays until the session ends",
	},
	{
		Name: "blocked-flush", About: Leak, find: blockedFlush, When: "because go-zookeeper/zk blocked on its own channel",
		Defect: "known defect of go-zookeeper/zk: goroutine left after Close",
		Text:   "when the connection breaks during Close, its loop may block for ever in flushRequests, on a reply that nobody reads",
	},
	{
		Name: "reauth-deadlock", About: WholeRun, find: reauthDeadlock, When: "because go-zookeeper/zk deadlocked",
		Defect: "known defect of go-zookeeper/zk: deadlock when credentials cannot be sent again",
		Text:   "when the write of the credentials fails after a reconnect, the connection's loop blocks for ever in flushRequests",
	},
}
