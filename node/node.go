package node

import (
	"slices"
	"sort"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/fifo"
	"github.com/zoobreak/zoobreak/internal/lib/invariant"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/node/acl"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/sasl"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/node/watch"
	"github.com/zoobreak/zoobreak/wire"
)

// Config is what a server is told once. The limits count ticks, as in zoo.cfg.
type Config struct {
	ID         ID
	Ensemble   *quorum.Config // who belongs to it, this server included
	Tick       time.Duration
	InitLimit  int // to connect to a leader and be brought up to date
	SyncLimit  int // of silence between a leader and a learner
	MinSession time.Duration
	MaxSession time.Duration
	// SyncAlone lets the leader answer a sync by itself, as ZooKeeper's does: one that was
	// deposed, and does not know it, then answers too.
	SyncAlone bool
	SnapEvery int // transactions between snapshots, at most; 0: any number
	SnapBytes int // bytes of transactions between snapshots, at most; 0: any number
	CommitLog int // committed transactions that are kept for learners; 0: 500
	MaxFrame  int // bytes of a client's request; 0: wire.MaxFrame
	SendChunk int // bytes of history that a learner is sent at a time; 0: 64 KiB
	SendAhead int // bytes that a client is sent before it has to take them; 0: 256 KiB
	// DigestEvery is how many transactions lie between two digests that are noted, and DigestsKept how many of those are kept.
	// 0 means ZooKeeper's 128 and 1024.
	DigestEvery, DigestsKept int
	// FirstCounter is with which zxid an epoch begins; 0: 1. All servers must be told the same. A
	// high one makes epochs short, which shows what happens at their end.
	FirstCounter uint32
	// FirstSequence and FirstVersion are what the children and the versions of a new node are
	// counted up from, which shows what clients make of counts that run out. 0 as a rule; the
	// first is at most 2147483646.
	FirstSequence, FirstVersion int32

	Version wire.Version // which ZooKeeper release to behave like

	SASL          bool        // ACLs may use the scheme sasl
	SASLUsers     *sasl.Users // nil: no client can authenticate with SASL
	SASLSuperUser string      // the SASL user whom ACLs do not restrict; empty: nobody
	LoginSchemes  []string    // a client needs an identity of one of these schemes; empty: it needs none

	Standalone      bool          // Ensemble is this server alone, and there is no ensemble to join
	ExtendedTypes   bool          // TTL nodes may be made
	EnforceQuota    bool          // hard limits refuse writes
	SkipACL         bool          // everybody may do everything
	SuperDigest     string        // "super:hash" of who is above all ACLs; empty: nobody
	X509            bool          // clients may show certificates, and ACLs name whom those are for
	SuperSubject    string        // of the certificate of who is above all ACLs; empty: nobody
	ReconfigEnabled bool          // members may be changed, and the members of Ensemble are those to begin with
	NeverAlone      bool          // an ensemble may shrink to one server, which is an ensemble still
	ContainerCheck  time.Duration // between looks for containers and TTL nodes to delete; 0: never
	NeverUsed       time.Duration // after which a container that never had a child is deleted; 0: as in Version; negative: never
	MultiReadOps    int           // reads in one multi; 0: as in Version; negative: any number
	MultiReadBytes  int64         // data and names in the results of one multi; 0 and negative likewise
	ReadOnly        bool          // while there is no leader, clients that ask for it may read
	LocalSessions   bool          // sessions begin as ones that their server alone knows
	UpgradeSessions bool          // and become global when they are to own something
	Life            uint16        // another number in each life of the server, as far as possible

	ReportChanges bool // each change of a node is a fact, so that what guests declare can be checked

	Bugs  bugs.Set
	Marks *invariant.Marks // of the run; nil: nobody counts
}

// commitLog is how many committed transactions stay in memory, so that a learner that was
// away for a moment needs no SNAP: ZooKeeper's commitLogCount.
func (c *Config) commitLog() int {
	if c.CommitLog == 0 {
		return 500
	}
	return c.CommitLog
}

func (c *Config) firstCounter() uint32 { return max(1, c.FirstCounter) }

// Image is what a server knows when it starts: what Save kept.
type Image struct {
	AcceptedEpoch wire.Epoch
	CurrentEpoch  wire.Epoch
	Tree          *tree.Tree
	Log           []tree.Txn     // after the tree's last zxid, in order
	Config        *quorum.Config // the last that was known to be in force; nil: none but the one that Config has
}

// Node is one server. It is used by one goroutine.
type Node struct {
	cfg  Config
	life uint64 // differs from that of every other life
	now  clock.Now
	out  Effects

	buffers buffers

	// What is durable, or will be when the saves submitted so far are done. Memory may
	// run ahead of the disk because nothing that depends on it leaves except through
	// a Save of its own, behind the others.
	acceptedEpoch wire.Epoch // what it promised, and
	currentEpoch  wire.Epoch // whose history it has: two things (A28.3)
	log           []tree.Txn
	base          wire.Zxid // the zxid before log[0]
	logBytes      int       // about how many the log takes

	tree      *tree.Tree // log up to some point at or before committed
	committed wire.Zxid
	processed wire.Zxid    // what clients are told: tree.Last, or (epoch, 0) after it
	unlisted  [2]wire.Zxid // from, to: what the bug SyncedNotListed does not send
	stale     []SaveOp     // what the bug StaleSavedLate has yet to log
	replaced  [2]wire.Zxid // the end of the log, and the leader's state that took its place: for the bug DiffAcrossState
	serveFrom wire.Zxid    // the end of the history that this server's place came with
	snapshots snapshots
	frozen    *tree.View // the snapshot begun last; nil: none
	dirty     *tree.View // the last one that the bug SnapshotUncommitted began, which is not a view of tree

	acceptedFrom ID         // whose epoch acceptedEpoch is, if it was accepted in this life
	laterEpoch   wire.Epoch // the highest that a learner was found to have accepted
	members      membership
	role         Role
	moving       bool // to a place that nobody has to elect anybody for
	election     election
	follower     *follower // while following or observing
	leader       *leader   // while leading
	readOnly     readOnly  // while looking

	conns     map[Conn]*link
	clients   clients
	waiting   int            // bytes of clients' requests that are not answered
	unsent    int            // bytes of replies and events that clients have not taken
	strangers []*link        // accepted, and it is not known from which server; oldest first
	callers   map[ID][]*link // election links by who says that it dialed, oldest first
	lists     lists
	watches   *watch.Table
	policy    acl.Policy
	ids       sessionIDs
	local     *sessions // those that no other server knows
	digests   []StateDigest

	received fifo.Queue[Event] // waiting for the receive stage
	unsaved  fifo.Queue[Save]  // waiting for the logger stage
	saving   fifo.Queue[save]  // submitted or waiting, in order
	saved    fifo.Queue[SaveID]
	lastSave SaveID
	stalled  [numStages]int // by how many faults
	heldBack int            // units of work that stages had to do when they went on
}

// New returns a server that starts from what it kept.
func New(cfg Config, img Image) *Node {
	invariant.That(cfg.ID.Valid(), "server ids are 1 to %d, not %d", quorum.MaxID, cfg.ID)
	n := &Node{
		cfg: cfg, acceptedEpoch: img.AcceptedEpoch, currentEpoch: img.CurrentEpoch,
		log: img.Log, base: img.Tree.Last(), tree: img.Tree, committed: img.Tree.Last(), processed: img.Tree.Last(),
		members: cfg.membership(&img),
		conns:   map[Conn]*link{}, clients: newClients(), watches: watch.New(), policy: cfg.policy(), ids: sessionIDs{server: cfg.ID, life: cfg.Life, bugs: cfg.Bugs}, local: noSessions(&cfg),
	}
	if cfg.Bugs.Has(bugs.ReplaysUncommitted) {
		n.committed = n.lastLogged() // Z23: (1) the state has the whole log; (2) others have committed something else
	}
	n.tree.Bugs, n.watches.Bugs = cfg.Bugs, cfg.Bugs
	n.watches.Version = cfg.Version
	n.snapshots.from(n.base, &n.cfg)
	n.snapshots.count(img.Log...)
	n.logBytes = n.snapshots.bytes
	n.election.links = map[ID]*electionLink{}
	for i := range img.Log {
		n.noteReconfig(&img.Log[i])
	}
	return n
}

// Start begins the first election. It is called once, before any Step.
func (n *Node) Start(now clock.Now) *Effects {
	n.now, n.life = now, rng.Mix(uint64(now.Wall), uint64(now.Mono))
	n.out.reset()
	n.fact(history.Fact{Kind: history.Restored, Zxid: n.tree.Last(), Hash: n.tree.Digest(), Epoch: n.acceptedEpoch, Cause: history.Recovered, Note: history.FromDisk})
	n.beginMembership()
	n.look("starts")
	n.run()
	return &n.out
}

// Step handles one event.
func (n *Node) Step(now clock.Now, ev Event) *Effects {
	n.now = now
	n.out.reset()
	switch ev.Kind {
	case Tick:
	case Saved:
		fifo.Push(&n.saved, ev.Save)
	case SaveFailed:
		// Going on after a failed append would acknowledge what may not be there (Z11).
		n.halt("save failed: " + ev.Reason)
	case Stalled:
		n.stalled[ev.Stage]++
	case Resumed:
		n.stalled[ev.Stage]--
		n.catchUp(ev.Stage)
	case Expire:
		n.expireNow(ev.Session)
	default:
		fifo.Push(&n.received, n.keep(ev))
	}
	n.run()
	return &n.out
}

// keep copies the bytes of an event that a stalled stage will handle later.
func (n *Node) keep(ev Event) Event {
	if n.stalled[ReceiveStage] > 0 {
		ev.Data = append([]byte(nil), ev.Data...)
	}
	return ev
}

// run lets the stages work in turn, each until it has nothing to do, until none of them has.
func (n *Node) run() {
	for s, idle := Stage(0), Stage(0); idle < numStages; s = (s + 1) % numStages {
		idle++
		for n.stalled[s] == 0 && n.out.Halt == "" && n.runStage(s) {
			idle = 1 // the others have to look again
		}
	}
	if n.leader != nil && n.role != Leading {
		invariant.Fail("who leads is leading, not %v", n.role)
	}
	if n.follower != nil && n.role != Following && n.role != Observing {
		invariant.Fail("who follows is following or observing, not %v", n.role)
	}
}

// runStage lets a stage do one unit of work, and reports whether it had any.
func (n *Node) runStage(s Stage) bool {
	switch s {
	case ReceiveStage:
		return n.letIn() || fifo.Len(&n.received) > 0 && n.receiveOne()
	case ElectionStage:
		return n.electOne()
	case SyncedStage:
		return fifo.Len(&n.saved) > 0 && n.syncedOne()
	case HealthStage:
		return n.checkHealth()
	case ExpiryStage:
		return n.expireOne()
	case LoggerStage:
		return fifo.Len(&n.unsaved) > 0 && n.logOne()
	case CommitStage:
		return n.commitOne()
	}
	return n.replyOne()
}

// catchUp lets a stage that was stalled do what has gathered, ahead of the others, and
// counts it: that is what the stall has held back.
func (n *Node) catchUp(s Stage) {
	for n.stalled[s] == 0 && n.out.Halt == "" && n.runStage(s) {
		n.heldBack++
	}
}

// HeldBack returns how much work stages had to do when they went on after a stall, ever.
func (n *Node) HeldBack() int { return n.heldBack }

// Role returns what the server is now.
func (n *Node) Role() Role { return n.role }

// Wake returns the earliest instant at which the server wants a Tick.
func (n *Node) Wake() clock.Instant {
	at := clock.Never
	consider := func(s Stage, due clock.Instant) {
		if due > 0 && n.stalled[s] == 0 {
			at = min(at, due)
		}
	}
	consider(ElectionStage, n.electionDue())
	consider(HealthStage, n.healthDue())
	consider(ExpiryStage, n.expiryDue())
	return at
}

func (n *Node) halt(why string) {
	n.out.Halt = why
	n.fact(history.Fact{Kind: history.Halted, Note: why})
}

func (n *Node) fact(f history.Fact) { n.out.Facts = append(n.out.Facts, f) }

func (n *Node) send(c Conn, data []byte) {
	n.out.Sends = append(n.out.Sends, Message{Conn: c, Data: data})
}

// closeConn ends a connection from this side: no further event of it arrives.
func (n *Node) closeConn(c Conn) {
	if l := n.conns[c]; l != nil {
		l.closed = true
		delete(n.conns, c)
		n.out.Sends = append(n.out.Sends, Message{Conn: c, Close: true})
	}
}

// save is a Save on its way, and what this server concludes when it is done.
type save struct {
	id       SaveID
	logged   wire.Zxid  // the log is durable up to here
	leading  wire.Epoch // the leader of this epoch may count itself (currentEpoch is durable)
	promised wire.Epoch // acceptedEpoch is durable
	leader   ID         // whose epoch that is
	heard    []ID       // if this server chose the epoch: the servers that reported their accepted epochs
	adopted  wire.Epoch // currentEpoch is durable

	configured wire.Zxid // the configuration of this version is durable, as the one in force
}

// persist queues a Save. What is given is sent when it is durable. A server that leaves its
// role leaves the queue as it is: what a later one cuts or installs comes behind, in the
// same queue, so nothing stale is written after it (A28.24, Z09).
func (n *Node) persist(s save, ops []SaveOp, then ...Message) {
	n.lastSave++
	s.id = n.lastSave
	fifo.Push(&n.saving, s)
	if s.promised > 0 {
		n.fact(promiseFact(s.promised, s.heard))
	}
	fifo.Push(&n.unsaved, Save{ID: s.id, Ops: ops, Then: then})
}

// logOne is the logger stage.
func (n *Node) logOne() bool {
	n.out.Saves = append(n.out.Saves, fifo.Pop(&n.unsaved))
	return true
}

// syncedOne is the stage that handles a completed save.
func (n *Node) syncedOne() bool {
	s, done := fifo.Pop(&n.saving), fifo.Pop(&n.saved)
	if s.id != done {
		invariant.Fail("saves complete in order: %d before %d", done, s.id)
	}
	if s.logged > 0 {
		n.fact(history.Fact{Kind: history.Logged, Zxid: s.logged})
	}
	n.epochsSaved(s)
	if s.configured > 0 {
		n.members.kept = max(n.members.kept, s.configured)
		n.fact(history.Fact{Kind: history.ConfigKept, Zxid: s.configured})
	}
	if n.leader != nil {
		n.leader.savedOwn(n, s)
	}
	return true
}

// epochsSaved reports which epochs of this server are durable.
func (n *Node) epochsSaved(s save) {
	if s.promised > 0 {
		n.fact(history.Fact{Kind: history.Promised, Epoch: s.promised, Via: int(s.leader)})
	}
	if s.adopted > 0 {
		n.fact(history.Fact{Kind: history.Adopted, Epoch: s.adopted})
	}
}

// lastLogged returns the end of this server's history.
func (n *Node) lastLogged() wire.Zxid {
	if len(n.log) == 0 {
		return n.base
	}
	return n.log[len(n.log)-1].Zxid
}

// after returns the logged transactions behind z; ok is false if z is not in the log.
func (n *Node) after(z wire.Zxid) (txns []tree.Txn, ok bool) {
	if z == n.base {
		return n.log, true
	}
	i := len(n.log) - 1 - int(n.lastLogged()-z) // there it is, if no epoch has begun since
	if i < 0 || i >= len(n.log) || n.log[i].Zxid != z {
		i = sort.Search(len(n.log), func(i int) bool { return n.log[i].Zxid >= z })
	}
	if i == len(n.log) || n.log[i].Zxid != z {
		return nil, false
	}
	return n.log[i+1:], true
}

// cutLog takes back what is behind z. It was never committed: the leader of a later epoch,
// which has everything that was, does not have it.
func (n *Node) cutLog(z wire.Zxid) {
	behind, ok := n.after(z)
	invariant.That(ok, "the log is cut at one of its transactions, and %v is none", z)
	invariant.That(z >= n.committed, "what is committed is not cut: %v, and the cut is at %v", n.committed, z)
	n.cutReconfig(z)
	n.letGo(behind)
	n.log = n.log[:len(n.log)-len(behind)]
}

// appendLog adds transactions to the history in memory.
func (n *Node) appendLog(txns ...tree.Txn) {
	for i := range txns {
		last, z := n.lastLogged(), txns[i].Zxid
		if !n.cfg.follows(z, last) {
			invariant.Fail("the log has no holes: %v after %v", z, last)
		}
		if len(n.log) == cap(n.log) { // trimLog drops the front, so even a short log keeps running out of room
			n.log = slices.Grow(n.log, 32)
		}
		n.log = append(n.log, txns[i])
		n.logBytes += txns[i].Size()
		n.noteReconfig(&txns[i])
	}
}

func (n *Node) ticks(count int) time.Duration { return time.Duration(count) * n.cfg.Tick }
