package recorded

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
)

// PropertyKind is the kind of a user's property, and the id of its rule.
type PropertyKind string

// The kinds of property.
const (
	Always     PropertyKind = "always"
	Eventually PropertyKind = "eventually"
	Within     PropertyKind = "within"
	Attempt    PropertyKind = "attempt"
)

// IsPropertyRule reports whether a rule is that of a kind of property.
func IsPropertyRule(id string) bool {
	kind := PropertyKind(id)
	return kind == Always || kind == Eventually || kind == Within || kind == Attempt
}

// Statement is what a program says about a property.
type Statement struct {
	Name  string        `json:"name"`
	Holds bool          `json:"holds,omitempty"` // of a condition
	ID    string        `json:"id,omitempty"`    // of one deadline among those with the name
	Limit time.Duration `json:"limit,omitempty"` // of that deadline
	// DuringFaults says that no fault of the network or the servers stops its clock.
	DuringFaults bool `json:"during_faults,omitempty"`
	// ShowsEnd says, at the start of an attempt, that every way of leaving the call is recorded. In Java an Error is not, and in
	// Python a cancellation.
	ShowsEnd bool `json:"shows_end,omitempty"`
}

// Wait has the times by which a run judges progress after its faults.
type Wait struct {
	Since    clock.Instant `json:"since"`    // when it began to wait
	Converge time.Duration `json:"converge"` // in which a condition must then come to hold
	Stay     time.Duration `json:"stay"`     // for which it must go on holding
	Recovery time.Duration `json:"recovery"` // after each fault, in which no deadline's clock runs
	// Backoff is for how long a program may rest after an error, however short the outage was. Before engine 14 it is 0.
	Backoff time.Duration `json:"backoff,omitempty"`
	// Decided, if set, is when all properties were decided. The run has then waited on for calls that were open or had ceased.
	Decided clock.Instant `json:"decided,omitempty"`
	// SparesEndings is in the stored histories of engines 11 to 13. It has no effect.
	SparesEndings bool `json:"spares_endings,omitempty"`
	// Quorum, if set, lets those clocks run while a minority of ZooKeeper's servers is away.
	Quorum *Quorum `json:"quorum,omitempty"`
}

// Quorum says which outages of servers the clients of an ensemble must get over.
type Quorum struct {
	Servers   int           `json:"servers"`   // the ensemble is the first so many
	Tolerates int           `json:"tolerates"` // how many of them may be away
	FailOver  time.Duration `json:"fail_over"` // which a client may spend on each of those, before it tries another
	// Recovery, if set, is that of the Wait without the time for backing off. Nobody backs off while a quorum answers.
	Recovery time.Duration `json:"recovery,omitempty"`
}

// Property says how much one run or many have tested a property.
type Property struct {
	Kind PropertyKind `json:"kind"`
	Name string       `json:"name"`
	// Judged counts the states of the tree, the ends of runs or the deadlines on which it was judged. With 0 it has tested nothing.
	// Of an attempt, it counts the calls that succeeded, and Failed the others.
	Judged int `json:"judged"`
	Failed int `json:"failed,omitempty"`
	// Excusable counts those of the calls or deadlines that came at a time when a fault would have excused a failure or a delay.
	Excusable int `json:"excusable,omitempty"`
	// Empty counts the runs in which it read only missing nodes, or the things that happened without being due.
	Empty int `json:"empty,omitempty"`
	// Blank counts those of these runs in which nothing was written. Similar is a path that existed in one, and is like a missing one.
	Blank   int    `json:"blank,omitempty"`
	Similar string `json:"similar,omitempty"`
	// Reused counts the deadlines that were ignored, because one with their id had been met.
	Reused int `json:"reused,omitempty"`
	// EndedFalse counts the programs that ended while the condition was false, before its time was up.
	EndedFalse int `json:"ended_false,omitempty"`
	// Unreadable counts the statements about it that could not be read.
	Unreadable int `json:"unreadable,omitempty"`
	// Paths has what a function of the tree has asked for, sorted by shape.
	Paths *[]NamedPath `json:"paths,omitempty"`
	// Longest is the most that a deadline's clock has shown. Elapsed is the most time that one took, with faults and recovery.
	Longest time.Duration `json:"longest,omitempty"`
	Elapsed time.Duration `json:"elapsed,omitempty"`
}

// NamedPath stands for the paths and patterns of one shape that a function of the tree has asked for.
type NamedPath struct {
	Shape string `json:"shape"` // has * for numbers, and for the names that the function got from the tree
	// Missing is one of them if none has ever existed, and is otherwise empty.
	Missing string `json:"missing,omitempty"`
	// Existed has some that have existed, with * only for numbers. A name that is missing in another run has no * there.
	Existed []string `json:"existed,omitempty"`
}

// Violation is an error that a property of the tree has returned.
type Violation struct {
	Name    string `json:"name"`
	Message string `json:"message"`
	// Stack has the frames of the failed assertion, innermost first, if the property is in another language.
	Stack []Line `json:"stack,omitempty"`
	// Transaction is the last that changed something which the function read, or Onset if that has the same message.
	// It is nil if none did.
	Transaction *Commit `json:"transaction,omitempty"`
	// Reads has those that the transaction changed, and then the others, latest first. Omitted counts the rest of a long list.
	Reads   []NodeRead `json:"reads,omitempty"`
	Omitted int        `json:"omitted,omitempty"`
	// Onset is set for a condition that an earlier transaction broke, and that has not held since.
	Onset *Onset `json:"onset,omitempty"`
}

// Onset is the transaction with which a condition stopped holding.
type Onset struct {
	Commit
	Message  string `json:"message"`
	Position uint64 `json:"position"` // of a change that it made
	// Rewritten says that it changed the data of a node which the last transaction changed too. The programs then have not
	// stalled: they went on from a wrong value.
	Rewritten bool `json:"rewritten,omitempty"`
}

// Commit identifies a committed transaction.
type Commit struct {
	Zxid      int64         `json:"zxid,omitempty"`
	At        clock.Instant `json:"at"`
	Operation string        `json:"operation"`
	Author    int           `json:"author,omitempty"` // as in history.Op.Client; 0 if no process made it
}

// NodeRead is a node that a property has read, before and after a transaction.
type NodeRead struct {
	Path    string    `json:"path"`
	Listed  bool      `json:"listed,omitempty"` // the read was of its children
	Changed bool      `json:"changed,omitempty"`
	Before  NodeState `json:"before"`
	After   NodeState `json:"after"`
}

// NodeState is what a report shows of a node.
type NodeState struct {
	Exists   bool     `json:"exists"`
	Data     string   `json:"data,omitempty"` // only the beginning of long data
	Owner    int      `json:"owner,omitempty"`
	Children []string `json:"children,omitempty"` // if they were listed
}
