package history

import (
	"bytes"
	"fmt"
	"hash/fnv"
	"path"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// The facts that only runs with guests have. What Fact has no field for is in Fact.Guest.
const (
	// NodeChanged follows Applied or Merged: the node at Path now has Guest.Data, or is Guest.Missing, by Guest.Event. Session
	// owns it if it is ephemeral. With Server 0 it is a change of the true state, for a service without replicas to report.
	NodeChanged FactKind = "node.changed"

	Dialed     FactKind = "client.dialed"   // a dial of Guest.Address ended, with Guest.Error if it failed
	WatchFired FactKind = "client.notified" // Guest.Event on Path reached the client
	Returned   FactKind = "client.returned" // the client's program returned
	TestFailed FactKind = "test.failed"     // an assertion failed between Guest.Since and At; Client is 0 if it is not known whose

	DeclaredData       FactKind = "declared.data"       // the program's view of Path is Guest.Data, or Guest.Missing
	DeclaredChildren   FactKind = "declared.children"   // its view of the children of Path is Guest.Children
	DeclaredRegistered FactKind = "declared.registered" // it owns one ephemeral node at or below Path
	DeclaredLeader     FactKind = "declared.leader"     // it leads the election at Path
	DeclaredNotLeader  FactKind = "declared.not-leader" // it does not
	DeclaredApplied    FactKind = "declared.applied"    // the state of Server at Guest.Index has the hash Guest.Data
	Retracted          FactKind = "declared.retracted"  // its declarations about Path end
	Settled            FactKind = "settled"             // declarations have had since Guest.Since to come true

	// AcquireBegan says that the program has declared that it requests the lock named Path. It waits until its next Acquire,
	// Phantom or Release operation ends.
	AcquireBegan FactKind = "declared.acquiring"
	// ProgressAwaited says that the programs ran on after the faults because progress was in doubt, and are now told to stop.
	// A lock or an election that has been stalled for Guest.Patience is a finding.
	ProgressAwaited FactKind = "progress.awaited"

	// Census begins a list of what the programs still have, in the Blocked and LeftOpen facts that follow it.
	// They were told to stop at Guest.Since.
	Census   FactKind = "census"
	Blocked  FactKind = "census.goroutines"  // Guest.Group is goroutines of Client; Client is 0 if it is not known whose
	LeftOpen FactKind = "census.connections" // Guest.Group is connections of Client, with the stack that dialed them
	Spinning FactKind = "busy-loop"          // Guest.Group is a goroutine or a thread that never blocks; its stack begins at the loop
)

// Handshake is the Name of the Wire operation that begins a connection.
const Handshake = "connect"

// Declares reports whether facts of this kind are a program's declarations.
func (k FactKind) Declares() bool {
	switch k {
	case DeclaredData, DeclaredChildren, DeclaredRegistered, DeclaredLeader, DeclaredNotLeader, Retracted:
		return true
	}
	return false
}

// Guest is the detail of a fact about guests. Each kind of fact says which fields it sets.
type Guest struct {
	Data     string   `json:"data,omitempty"` // see Abridge
	Missing  bool     `json:"missing,omitempty"`
	Children []string `json:"children,omitempty"` // sorted
	Index    uint64   `json:"index,omitempty"`    // in a replicated log
	Parties  int      `json:"parties,omitempty"`  // of a barrier

	Event   wire.EventType `json:"event,omitempty"`
	Address string         `json:"address,omitempty"`
	Error   string         `json:"error,omitempty"`
	// ZooKeeper says that Address, or that of a connection in Group, is a client port of ZooKeeper.
	ZooKeeper bool `json:"zookeeper,omitempty"`
	// Library is the import path of the package that dialed, unless that is a test or the standard library.
	Library string `json:"library,omitempty"`

	Since clock.Instant `json:"since,omitempty"`
	TTL   time.Duration `json:"ttl,omitempty"`
	Group *Group        `json:"group,omitempty"`
	// Computed is set in a Spinning fact if the thread has done little but read the clock, and was not told to stop meanwhile.
	// It is how long that lasted.
	Computed time.Duration `json:"computed,omitempty"`
	// Timed is set in a Spinning fact if the thread has kept reading the clock, and has neither polled nor printed much.
	Timed bool `json:"timed,omitempty"`
	// Patience is set in a Census if programs must return. It is how long all of them may be without progress.
	Patience time.Duration `json:"patience,omitempty"`
	// Notice is set in a Census. It is how long a connected client may still lead after it was deposed.
	Notice time.Duration `json:"notice,omitempty"`
	// Strict is set in a Census or Settled fact if known defects of a client library are findings.
	Strict bool `json:"strict,omitempty"`
	// HoldRules says, in a Census or ProgressAwaited fact, that locks and leadership have the same rules in this run.
	HoldRules bool `json:"hold_rules,omitempty"`
	// Permits is set in a "declared.permits" fact.
	Permits int `json:"permits,omitempty"`
	// Token is set in a DeclaredLeader fact, if the leader has a fencing token.
	Token int64 `json:"token,omitempty"`
	// OutOfRetries says, in a "server.not-ready" fact, that the limit of its restart policy has left the server down.
	OutOfRetries bool `json:"out_of_retries,omitempty"`
	// Whole is the data of a NodeChanged fact, if Data is abridged and the test has a property of the tree.
	Whole []byte `json:"whole,omitempty"`
	// Statement is set in the facts of a program's properties, and Wait in "properties.awaited".
	Statement *recorded.Statement `json:"statement,omitempty"`
	Wait      *recorded.Wait      `json:"wait,omitempty"`
	// Failure is set in a ProcessFailed fact.
	Failure *ProcessFailure `json:"failure,omitempty"`
	// Connections is set in a ConnectionsListed fact.
	Connections []Connection `json:"connections,omitempty"`

	Delay *recorded.Delay `json:"delay,omitempty"` // of a slow thread
	Write *recorded.Write `json:"write,omitempty"` // whose reply was lost, or its retry
}

// Content describes Data and Missing, for people.
func (g *Guest) Content() string {
	if g.Missing {
		return "missing"
	}
	return strconv.Quote(g.Data)
}

// Group is goroutines, or connections, that have the same stack.
type Group struct {
	Count int `json:"count"`
	// Periods is in how many of the run's Periods a member was created. A pool is created at once; a leak grows.
	Periods int `json:"periods,omitempty"`
	// State is what the goroutines wait for, as the Go runtime names it: "chan send", "select", "sleep".
	State string `json:"state,omitempty"`
	// Thread is the name of a thread of Java, or of the first of several.
	Thread string `json:"thread,omitempty"`
	// Main says that this is the goroutine that runs the program's function.
	Main  bool   `json:"main,omitempty"`
	Stack []Site `json:"stack"`
	// Port takes the place of Stack for the connections of a real process: it is the one that they dialed.
	Port int `json:"port,omitempty"`
}

// Periods is into how many equal parts the time with faults is divided for Group.Periods. The last one has no end.
const Periods = 5

// Site is one call in a stack. Stacks begin with the innermost call.
type Site struct {
	Function string `json:"function"` // with its import path
	File     string `json:"file"`     // without the directories that differ between machines
	Line     int    `json:"line"`
	Package  string `json:"package"` // import path
	Origin   Origin `json:"origin,omitempty"`
}

// Origin says whose code a Site is in.
type Origin string

// The origins.
const (
	InLibrary   Origin = ""     // the code under test, or a module that it uses
	InTest      Origin = "test" // a _test.go file
	InStandard  Origin = "std"
	InSimulator Origin = "simulator"
)

// Name is the function without the directories of its import path: "zk.(*Conn).request".
func (s Site) Name() string { return path.Base(s.Function) }

func (s Site) String() string { return s.File + ":" + strconv.Itoa(s.Line) + " (" + s.Name() + ")" }

// Own returns the calls that are in the program or its libraries.
func (g *Group) Own() (own []Site) {
	for _, s := range g.Stack {
		if s.Origin == InLibrary || s.Origin == InTest {
			own = append(own, s)
		}
	}
	return own
}

// Top returns the innermost call in the program or its libraries. Without one it is the innermost call of all.
func (g *Group) Top() Site {
	if own := g.Own(); len(own) > 0 {
		return own[0]
	}
	if len(g.Stack) > 0 {
		return g.Stack[0]
	}
	return Site{Function: "unknown", File: "unknown", Origin: InStandard}
}

// maxData is the most bytes of a node's data that a history keeps.
const maxData = 48

// Abridge returns data as a history keeps it. Short text stays as it is. Of other data it keeps the printable beginning, the
// length and a hash, so that equal results mean equal data.
func Abridge(data []byte) string {
	if len(data) <= maxData && utf8.Valid(data) {
		return string(data)
	}
	h := fnv.New64a()
	h.Write(data)
	return fmt.Sprintf("%s... (%d bytes, hash %016x)", bytes.ToValidUTF8(data[:min(len(data), maxData)], []byte("?")), len(data), h.Sum64())
}
