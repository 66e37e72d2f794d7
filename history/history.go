package history

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// Status is how an operation ended. The zero value is Pending: it never returned.
type Status string

// The ways an operation ends.
const (
	Pending Status = ""        // invoked, never returned; it may have taken effect
	OK      Status = "ok"      // took effect
	Fail    Status = "fail"    // definitely had no effect
	Unknown Status = "unknown" // may have taken effect, or may yet
)

// Kind names what a client did.
type Kind string

// The operations that workloads and recorders write. Wire* come from the recorder at the
// client's end of a connection; the rest are what the client's own code said it did.
const (
	Wire        Kind = "wire"         // one request of the ZooKeeper protocol; Name is its operation
	Acquire     Kind = "acquire"      // lock requested .. the caller believes that it holds it
	Release     Kind = "release"      // release requested .. returned
	EffectRead  Kind = "effect.read"  // read of a resource outside the service
	EffectWrite Kind = "effect.write" // write to it; Fail means that it was refused
	Phantom     Kind = "phantom"      // the lock call said yes, but the caller's own node is not there
	Note        Kind = "note"         // a line that the client's code logged
	Call        Kind = "call"         // one call of client.Client; Name is its method
	Recipe      Kind = "recipe"       // one operation of a recipe; Name is what it does, and Path on what
	Event       Kind = "event"        // what a watch told, or what became of the session; Name says it. The event Waiting has an interval
	Lost        Kind = "lost"         // the client was told that it may have lost what it had acquired; Name as there
	Operation   Kind = "operation"    // one operation of a custom service: Name, Args and Result. It needs no path
)

// Op is one operation of one client, with the interval in which it took place. Call and
// Return are positions in the order of recorded events, unique in a log, so that no two
// operations touch by accident; the instants are for people.
type Op struct {
	Client int `json:"client"`
	// Process is who called, among those of one client that do one thing after the other, from
	// 1; 0 is the client itself. After a call of unknown outcome, which may take effect at any
	// time, its number is not used again.
	Process  int           `json:"process,omitempty"`
	Kind     Kind          `json:"kind"`
	Name     string        `json:"name,omitempty"` // wire operation, lock path, resource, or the line noted
	Status   Status        `json:"status,omitempty"`
	Call     uint64        `json:"call"`
	Return   uint64        `json:"return,omitempty"` // 0 while pending
	CallAt   clock.Instant `json:"call_at"`
	ReturnAt clock.Instant `json:"return_at,omitempty"`

	Session wire.SessionID `json:"session,omitempty"`
	Xid     int32          `json:"xid,omitempty"`
	Path    wire.Path      `json:"path,omitempty"`  // wire: the path of the reply if it has one, else of the request
	Zxid    wire.Zxid      `json:"zxid,omitempty"`  // wire: of the reply
	Code    wire.Code      `json:"code,omitempty"`  // wire: of the reply
	Tries   int            `json:"tries,omitempty"` // calls: how often the request was sent
	Token   int64          `json:"token,omitempty"`
	Fenced  bool           `json:"fenced,omitempty"`  // effects: the resource checks tokens
	Atomic  bool           `json:"atomic,omitempty"`  // effects: the change visibly kept those since its client's last read
	Watches bool           `json:"watches,omitempty"` // wire, of a guest: the request asks for a watch
	Value   int64          `json:"value,omitempty"`   // effects: what was read or written
	Text    string         `json:"text,omitempty"`    // calls, and services of your own: what was read or written
	Version int64          `json:"version,omitempty"` // effects: of the resource after the operation; set when it took effect, even if no answer arrived. Calls: of the node
	Error   string         `json:"error,omitempty"`   // what the client's code was told
	// Detail is what only some judges ask of a call, or of a watch. Who knows more later replaces it,
	// and changes none that a copy of the operation may share.
	Detail *Detail `json:"detail,omitempty"`

	Source Source `json:"source,omitempty"` // Event
	Args   JSON   `json:"args,omitempty"`   // Operation: its input
	Result JSON   `json:"result,omitempty"` // Operation: its output
	Server int    `json:"server,omitempty"` // of a workload's call: the server that answered, from 1, if the client knows it
}

// FactKind names what a replica, or the world, did.
type FactKind string

// The facts. Those above the blank line are reported by servers as they act; those
// below by the world, which alone knows them; the last three tell of clients of our own.
const (
	Role           FactKind = "role"            // the server has a new Role
	Established    FactKind = "established"     // a leader may propose in Epoch; Zxid is the end of its history
	Synced         FactKind = "synced"          // a learner has been told UPTODATE
	Logged         FactKind = "logged"          // Zxid is durable in this server's log
	Promising      FactKind = "epoch.promising" // it will follow no leader of an epoch before Epoch, once its disk has that; if it chose Epoch, Hosts are the servers it had heard from
	Promised       FactKind = "epoch.promised"  // that is durable; Via leads it
	Adopted        FactKind = "epoch.adopted"   // it is durable that its history is that of the leader of Epoch
	Committed      FactKind = "committed"       // leader: a quorum has Zxid
	Applied        FactKind = "applied"         // Zxid changed this server's tree; Hash is the tree's digest after it
	Restored       FactKind = "restored"        // the tree was replaced, or loaded at start, up to Zxid; Hash is the tree's digest; see Recovered
	Merging        FactKind = "state.merging"   // a learner is about to add history to a state that it was sent; Zxid and Hash are of that state
	Merged         FactKind = "state.merged"    // behind that: as Applied, but of a tree that is not its own until Restored, and it need not be committed
	MergedCreated  FactKind = "merged.created"  // behind Merged: as NodeCreated
	MergedDeleted  FactKind = "merged.deleted"  // behind Merged: as NodeDeleted
	Reconfiguring  FactKind = "reconfiguring"   // leader: proposes the configuration of version Zxid; Hosts are its members
	Configured     FactKind = "configured"      // the configuration of version Zxid is in force, as far as the server knows; Hosts are its members
	ConfigKept     FactKind = "config.kept"     // that is durable
	SessionOpening FactKind = "session.opening" // leader: the createSession is proposed
	SessionOpened  FactKind = "session.opened"  // applied
	SessionClosing FactKind = "session.closing" // leader: the closeSession is proposed, whatever its cause
	SessionExpired FactKind = "session.expired" // leader: it is proposed because time ran out
	SessionClosed  FactKind = "session.closed"  // applied
	NodeCreated    FactKind = "node.created"    // applied; ephemeral nodes only; see Path
	NodeDeleted    FactKind = "node.deleted"    // applied; ephemeral nodes only; see Path
	Unexpected     FactKind = "unexpected"      // another server said what the protocol does not allow there; Cause is the rule
	TurnedAway     FactKind = "turned.away"     // a connection of nobody known, or one too many of another server, was closed
	Provoked       FactKind = "provoked"        // the plan put an illegal message on a connection of the server, which closed it; Note says which
	CutOff         FactKind = "cut.off"         // a client lost its connection, because more waited for it than for any other, and too much for all
	ReadOnlyBegan  FactKind = "readonly.began"  // a server without a leader is about to let clients read; Zxid and Hash are of its tree
	Shown          FactKind = "readonly.shown"  // behind that: as Applied, but it only shows it, and need not be committed
	ReadOnlyEnded  FactKind = "readonly.ended"
	Halted         FactKind = "halted" // the server stopped itself; Note says why

	Started    FactKind = "started"  // the process runs
	Stopped    FactKind = "stopped"  // killed or lost power; Cause says which
	FaultOn    FactKind = "fault.on" // Fault begins, on Hosts
	FaultOff   FactKind = "fault.off"
	Refused    FactKind = "fault.refused" // Fault is outside the budget; Note says why
	Damaged    FactKind = "disk.damaged"  // a fault has damaged what the server had synced; Cause is BitRot or Wiped
	Replaced   FactKind = "disk.replaced" // healing gave the server an empty disk for one that a fault had made unreadable
	Healed     FactKind = "healed"        // no fault from here on
	CoreHealed FactKind = "healed.core"   // nor one that reaches the servers in Hosts, a quorum; the others stay broken

	ClientStarted FactKind = "client.started" // a life of Client begins
	ClientStopped FactKind = "client.stopped" // it was killed or lost power; Cause says which
	ClientDone    FactKind = "client.done"    // the program of Client has come to its end in this life: it wants nothing any more
)

// FromDisk is the Note of a Restored fact whose Cause is Recovered. Its Epoch is the last that the server accepted.
const FromDisk = "from its disk"

// Fact is one thing that happened on the servers' side or to the world.
type Fact struct {
	Seq     uint64         `json:"seq"` // position in the same order as Op.Call
	At      clock.Instant  `json:"at"`
	Server  int            `json:"server"` // 1..; 0 is the world
	Client  int            `json:"client,omitempty"`
	Kind    FactKind       `json:"kind"`
	Epoch   wire.Epoch     `json:"epoch,omitempty"`
	Zxid    wire.Zxid      `json:"zxid,omitempty"`
	Hash    uint64         `json:"hash,omitempty"`
	Session wire.SessionID `json:"session,omitempty"`
	Note    string         `json:"note,omitempty"` // for display only: code reads the typed fields
	// An Applied fact also has the request (Session and Xid; no Xid if a server made it), the server that
	// received it (Via), its operation, its error code and its timestamp.
	Xid    int32       `json:"xid,omitempty"`
	Op     wire.OpCode `json:"op,omitempty"`
	Via    int         `json:"via,omitempty"`
	Code   wire.Code   `json:"code,omitempty"`
	Millis int64       `json:"millis,omitempty"`

	Path    wire.Path  `json:"path,omitempty"` // an ephemeral node; Applied: the container or TTL node that a server removed
	Role    ServerRole `json:"role,omitempty"`
	Cause   Cause      `json:"cause,omitempty"`
	Version Version    `json:"version,omitempty"` // of a VersionStarted fact
	Fault   *Fault     `json:"fault,omitempty"`
	Hosts   *Hosts     `json:"hosts,omitempty"`
	Guest   *Guest     `json:"guest,omitempty"`

	Service *ServiceEvent `json:"service,omitempty"` // of a ServiceActed fact
	Disk    *Disk         `json:"disk,omitempty"`
}

// Members returns the voters and observers of a fact about a configuration, and the servers of any
// other fact that has Hosts.
func (f *Fact) Members() (voters, observers []int) {
	if f.Upgrade(); f.Hosts == nil {
		return nil, nil
	}
	return f.Hosts.Servers, f.Hosts.Observers
}

// Direction says which way a frame went.
type Direction string

// The directions.
const (
	Sent Direction = "sent"
	Got  Direction = "got"
)

// Frame is one packet of the protocol at the client's end of a connection, to the byte. It
// is kept by clients whose every answer is to be judged.
type Frame struct {
	Seq    uint64        `json:"seq"` // position in the same order as Op.Call
	At     clock.Instant `json:"at"`
	Client int           `json:"client"`
	Conn   int           `json:"conn"`   // which of this client's connections, from 1
	Server int           `json:"server"` // at the other end
	Way    Direction     `json:"way"`
	Bytes  []byte        `json:"bytes"` // without the length
}

// Log is the evidence of one run. It is written by the single thread of a world and
// read afterwards.
type Log struct {
	Initial *Initial `json:",omitempty"`
	Ops     []Op
	Facts   []Fact
	Frames  []Frame `json:",omitempty"`
	// Disk has the latest requests on the disk of each guest, in the order of time, if the run was asked to keep its history.
	// They have no positions, so that keeping them changes no other record.
	Disk []DiskEvent `json:",omitempty"`
	// Exchanges has the traffic of a cluster's clients around faults and failures, likewise.
	Exchanges []Exchange `json:",omitempty"`
	// HalfOpen has the connections of guests that outlived the server's end, likewise.
	HalfOpen []HalfOpen `json:",omitempty"`
	// Annotations has the arguments and the call sites of what guests did, likewise.
	Annotations *recorded.Annotations `json:",omitempty"`
	// Files has the whole output of real processes and their log files, if the run has failed. WriteLines leaves them out.
	Files []File `json:",omitempty"`
	// Traffic has the packets of real processes as a pcapng file, likewise.
	Traffic []byte `json:",omitempty"`
	// Inputs are the real files that those processes opened. WriteLines leaves them out.
	Inputs []recorded.Input `json:",omitempty"`
	// Checkout is what they saw of this copy of the project, if the run keeps its history. The saved plan keeps it.
	Checkout *recorded.Checkout `json:",omitempty"`
	End      *End               `json:",omitempty"` // nil until a run is over
	// Watch, if set, is told of each operation when it has returned.
	Watch func(*Op) `json:"-"`
	// WatchFact, if set, is told of each fact as it is recorded. It must not change it, and who
	// needs it later copies it: the log grows, and its memory moves.
	WatchFact func(*Fact) `json:"-"`
	// Clock, if set, is the time that operations are stamped with, whatever those who
	// record them believe: a client's own clock may be wrong.
	Clock func() clock.Instant `json:"-"`
	// ServerWaits makes guest servers record AcquireBegan, as clients always do. A waiter can make a run longer, so it is
	// off for plans that were drawn without it.
	ServerWaits bool `json:"-"`
	seq         uint64
	Unstored    `json:"-"`
}

// Unstored is what the parts of a run tell each other through its log. No file has it.
type Unstored struct {
	// HoldRules lets a process hold several locks, and applies the same rules to locks and leadership. These can make a run
	// longer too, so it is off for plans that were drawn without it.
	HoldRules bool `json:"-"`
	// BroadWaits lets unrelated locks, nodes and kills end the wait for a stall, and awaits no leaked permit. It changes how long
	// the runs of older plans last, and not how any history is checked.
	BroadWaits bool `json:"-"`
	// FewerStarts leaves out the start of an attempt that follows a success, as the histories of older plans do.
	FewerStarts bool `json:"-"`
	// Warnings are those that are known before the run. It adds them to End.Warnings.
	Warnings []Warning `json:"-"`
	// RepeatedErrors are those that the recorders of processes have noticed. The run adds them to its End.
	RepeatedErrors []*recorded.RepeatedError `json:"-"`
	// WholeData keeps Guest.Whole, which only properties of the tree read.
	WholeData bool `json:"-"`
	// LookedAt has the real paths of the files whose times real processes saw. Make opens no source that is up to date.
	LookedAt []string `json:"-"`
	// DeclaringServer names a server whose views, registrations or leadership were not recorded, if there is one.
	DeclaringServer string `json:"-"`
	// FailedLogs has the text of each TestFailed fact of a Go client that is a real process, and RaceLog their data races.
	FailedLogs []string `json:"-"`
	RaceLog    string   `json:"-"`
}

// Handle finds an operation that has been called and may yet return.
type Handle int

// Next returns the next position in the order of events.
func (l *Log) Next() uint64 { l.seq++; return l.seq }

// Call records the start of an operation.
func (l *Log) Call(at clock.Instant, op Op) Handle {
	op.Call, op.CallAt = l.Next(), l.Stamp(at)
	op.upgrade()
	l.Ops = append(roomy(l.Ops), op)
	return Handle(len(l.Ops) - 1)
}

// Return records its end; fill may set what became known. It panics if the operation
// has returned already: one call, one return.
func (l *Log) Return(h Handle, at clock.Instant, s Status, fill func(*Op)) {
	op := &l.Ops[h]
	if op.Return != 0 {
		panic(fmt.Sprintf("history: operation %d of client %d returned twice", h, op.Client))
	}
	op.Return, op.ReturnAt, op.Status = l.Next(), l.Stamp(at), s
	if fill != nil {
		fill(op)
	}
	l.told(op)
}

// Add records an operation of which all is known at once, with positions that came from
// Next.
func (l *Log) Add(op Op) {
	op.upgrade()
	l.Ops = append(l.Ops, op)
	if op.Return != 0 {
		l.told(&op)
	}
}

// Stamp returns the time that evidence has of a moment at which the clock of who records it shows at.
func (l *Log) Stamp(at clock.Instant) clock.Instant {
	if l.Clock != nil {
		return l.Clock()
	}
	return at
}

func (l *Log) told(op *Op) {
	if l.Watch != nil {
		l.Watch(op)
	}
}

// Fact records a fact. Seq is set here.
func (l *Log) Fact(f Fact) {
	f.Seq = l.Next()
	f.Upgrade()
	if g := f.Guest; g != nil && g.Whole != nil && (!l.WholeData || string(g.Whole) == g.Data) {
		g.Whole = nil
	}
	l.Facts = append(roomy(l.Facts), f)
	if l.WatchFact != nil {
		l.WatchFact(&l.Facts[len(l.Facts)-1])
	}
}

// roomy returns a slice with room for one more. A long one that is full gets twice as long: append
// alone would add a quarter, and copy all evidence of a run four times over.
func roomy[T any](s []T) []T {
	if len(s) < cap(s) {
		return s
	}
	return slices.Grow(s, max(len(s), 64))
}

// Frame records a packet. Seq and At are set here, the bytes are copied.
func (l *Log) Frame(at clock.Instant, f Frame) {
	f.Seq, f.At, f.Bytes = l.Next(), l.Stamp(at), slices.Clone(f.Bytes)
	l.Frames = append(l.Frames, f)
}

// UnmarshalJSON reads a saved log. Positions go on after its last, so that what is
// recorded later does not collide.
func (l *Log) UnmarshalJSON(b []byte) error {
	type plain Log
	var saved plain
	if err := json.Unmarshal(b, &saved); err != nil {
		return fmt.Errorf("history: %w", err)
	}
	*l = Log(saved)
	l.resume()
	return nil
}

// resume prepares a log that was read from a file: it upgrades old records, and continues positions
// after the last.
func (l *Log) resume() {
	l.Upgrade()
	for i := range l.Ops {
		l.seq = max(l.seq, l.Ops[i].Call, l.Ops[i].Return)
	}
	for i := range l.Facts {
		l.seq = max(l.seq, l.Facts[i].Seq)
	}
	for i := range l.Frames {
		l.seq = max(l.seq, l.Frames[i].Seq)
	}
}

// Sorted returns what is recorded so far, with the operations in the order of their calls: one
// whose start is known only when it ends is recorded late. They are copies, because some may yet
// return; facts and frames stay as they are, and are shared.
func (l *Log) Sorted() *Log {
	ops := sortedByCall(l.Ops)
	return &Log{Initial: l.relevantInitial(), Ops: ops, Facts: slices.Clip(l.Facts), Frames: slices.Clip(l.Frames), Disk: l.Disk, Exchanges: l.Exchanges, HalfOpen: l.HalfOpen, End: l.End,
		Annotations: l.Annotations, Unstored: l.Unstored, seq: l.seq}
}

// sortedByCall sorts indexes, because an Op is large, and a run asks for this each time that it looks for a stall.
func sortedByCall(ops []Op) []Op {
	order := make([]int, len(ops))
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Compare(ops[a].Call, ops[b].Call) })
	sorted := slices.Clone(ops)
	for to, from := range order {
		if to != from {
			sorted[to] = ops[from]
		}
	}
	return sorted
}
