package recorded

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// RuleKind says what a violation amounts to, and so which excuses can cover it.
type RuleKind string

// The kinds.
const (
	Safety           RuleKind = "safety"            // something wrong has happened
	ProgrammingError RuleKind = "programming-error" // no state of the network can justify it
	OwnCheck         RuleKind = "own-check"         // the user's code has failed, or has said that something is wrong
	Progress         RuleKind = "progress"          // something right has not happened
)

// Ruling is what the judge has made of an Entry.
type Ruling string

// The rulings.
const (
	Stands    Ruling = "stands"    // it is a finding, which a test reports or accepts
	Doubted   Ruling = "doubted"   // it may be a bug, and a warning quotes it
	Harmless  Ruling = "harmless"  // the history shows that the program is not to blame
	Undecided Ruling = "undecided" // its run says nothing about the program
)

// Entry is a line in the ledger of a run: a violation, a failed assertion, an abnormal exit, or an exception that ended a thread.
type Entry struct {
	Rule      string        `json:"rule"`
	Kind      RuleKind      `json:"kind"`
	Checker   string        `json:"checker,omitempty"`
	Signature string        `json:"signature,omitempty"` // of its finding, or the subject of its warning
	Process   int           `json:"process,omitempty"`   // as in history.Op.Client; 0 if it is not known
	At        clock.Instant `json:"at,omitempty"`
	// Count includes the later occurrences that differ only in their time.
	Count   int     `json:"count"`
	Ruling  Ruling  `json:"ruling"`
	Excuse  Excused `json:"excuse,omitzero"`   // the row that has covered it
	Warning string  `json:"warning,omitempty"` // the kind of the warning that quotes it
	// AfterStop says that it may follow from the early stop of another client, which only a control run can show.
	AfterStop bool `json:"after_stop,omitempty"`
	// Error is set with AfterStop if a program has failed, so that the excuse can quote it.
	Error string `json:"error,omitempty"`
	// Sent counts the requests of a program that has returned at an error, for a comparison with a run without faults.
	Sent int `json:"sent,omitempty"`
	// Delayed is how long that program was paused or slow just before it returned.
	Delayed time.Duration `json:"delayed_ns,omitempty"`
}

// Balance sums up the ledgers of a hunt. Entries = Reported + Accepted + Excused, unless zoobreak has lost one.
type Balance struct {
	Entries  int `json:"entries"`
	Reported int `json:"reported"` // as findings, or as warnings
	Accepted int `json:"accepted"`
	Excused  int `json:"excused"`
	// Excuses divides Excused by the rows of the table.
	Excuses []Excused `json:"excuses,omitempty"`
}

// Circumstance is what the simulator had done to a process when that failed.
type Circumstance string

// The circumstances.
const (
	ToldToStop  Circumstance = "told-to-stop"
	Redeployed  Circumstance = "graceful-restart" // it has got its stop signal during the faults
	Interrupted Circumstance = "interrupted"      // a test's library has raised an exception in it, to end it
	DiskFailed  Circumstance = "disk-failed"
	CallRefused Circumstance = "call-refused" // it has made a system call that is not simulated
	Restarting  Circumstance = "restarting"   // it could not start yet, and its supervisor has taken care of that
)
