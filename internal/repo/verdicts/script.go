package verdicts

import (
	"fmt"
	"slices"
)

// Script is what a puppet reads as JSON from the variable PUPPET. Times are in seconds, and 0 stands for the default.
type Script struct {
	Work    Work
	Ending  Ending
	GivesUp GivingUp
	Session int
	Rounds  int // until it is done; after that it only repairs its nodes

	Clients, Servers int
	LongestOutage    int
	With             []string // the opt-in faults, as for --with
	// Condition says that it states that it is eventually done. Invariant says that the test forbids the node /forbidden.
	Condition, Invariant, AcceptsInvariant bool

	// These are only for a puppet with routine work.
	Chore    Chore
	BacksOff bool // after a failure it puts off its chore, for up to 20 s
	Refuses  bool // it serves a steady load for a second, and logs an error for each such request after its next failure
	Stays    bool // it works until all are told to stop, because it never gives up, and no run has a quiet end

	// NoSetting says that the test chooses neither its seeds, nor its faults, nor how its clients run.
	NoSetting bool
	// SharesNothing says that puppets in Go may be processes, and so must not use zootest.Shared.
	SharesNothing bool

	Misdeeds []Misdeed
}

// Has reports whether an opt-in fault is on.
func (s Script) Has(fault string) bool { return slices.Contains(s.With, fault) }

// Work is what a puppet does besides writing the number of its round.
type Work string

// The kinds of work.
const (
	Register Work = "register" // it keeps an ephemeral node, and watches those of the others
	Relay    Work = "relay"    // it ends a round only after the client before it has
	Lock     Work = "lock"
	Cache    Work = "cache"
	Roster   Work = "roster"   // it declares the children of a node that all keep changing
	Admitted Work = "admitted" // client 1 declares nothing, and the others register only after it has written
)

// Chore is a request that client 1 repeats, and no other makes.
type Chore string

// The chores.
const (
	NoChore    Chore = ""
	Attempted  Chore = "attempted"
	Undeclared Chore = "undeclared"
)

// Ending is a correct way to end.
type Ending string

// The endings. All but the first wait until the puppet is told to stop.
const (
	Early      Ending = "early"
	Closes     Ending = "closes"
	LeavesOpen Ending = "leaves-open"
	Lingers    Ending = "lingers"
	Killed     Ending = "killed"    // it has no handler for SIGTERM
	ExitCode   Ending = "exit-code" // it answers SIGTERM with a code that is not 0
)

// GivingUp is what client 1 does after an outage of more than a minute.
type GivingUp string

// The ways to give up.
const (
	Never   GivingUp = "never"
	Returns GivingUp = "returns"
	Reports GivingUp = "reports" // it fails a check with its library's error, and goes on
	Crashes GivingUp = "crashes" // with that error
)

// Misdeed is committed when a puppet reaches the mark.
type Misdeed struct {
	Kind Kind
	Mark string
}

// Kind is a kind of misdeed.
type Kind string

// The kinds of misdeeds.
const (
	Assertion  Kind = "assertion"
	Crash      Kind = "crash"   // a panic or an exception with a text of its own
	Mistake    Kind = "mistake" // a nil map, a missing key or a null pointer
	Hang       Kind = "hang"
	Invariant  Kind = "invariant"
	Condition  Kind = "condition"
	TwoHolders Kind = "two-holders"
	Declared   Kind = "declared" // the declaration "fail"
	Thread     Kind = "thread"   // an assertion that ends another thread
	Task       Kind = "task"     // an exception that ends a task of asyncio, or of an executor
	Abort      Kind = "abort"

	LoopEnds     Kind = "loop-ends"     // it makes no attempt after the next that fails
	NeverReturns Kind = "never-returns" // an attempt hangs in another thread
	Quits        Kind = "quits"         // it returns after an error
	Starves      Kind = "starves"       // it never releases the lock
	Ghost        Kind = "ghost"         // its view keeps a child that is deleted
	FallsSilent  Kind = "falls-silent"  // it drops a chore that it has not declared
)

// Silences are the misdeeds after which something just stops.
var Silences = []Kind{LoopEnds, NeverReturns, Quits, Starves, Ghost, FallsSilent}

// Moments are the situations that puppets report, each once in an incarnation.
var Moments = []string{"start", "error", "reconnect", "in-outage", "after-outage", "recovered", "late", "peer-left", "end"}

// Stamps is how many marks each moment of a client has. A puppet derives the stamp from the time, so it differs between runs.
const Stamps = 61

// Mark names a moment of one run.
func Mark(moment string, client, stamp int) string {
	return fmt.Sprintf("%s.%d.%d", moment, client, stamp)
}

// InEveryRun is a mark that stands for all those of a client's moment.
func InEveryRun(moment string, client int) string { return fmt.Sprintf("%s.%d", moment, client) }

// GaveUp is the event of a puppet that gives up.
const GaveUp = "gave-up"

// Began is the event from which on a finding is no longer false.
func (k Kind) Began() string { return "began-" + string(k) }

// Done is the event from which on there is no doubt that the misdeed has happened, and could be seen.
func (k Kind) Done() string { return "done-" + string(k) }
