package recorded

import (
	"sort"

	"github.com/zoobreak/zoobreak/clock"
)

// Annotations are what only reports need of a run with guests. They take no positions and no checker reads them, so
// keeping them changes neither a digest nor a verdict.
type Annotations struct {
	Requests []RequestDetail `json:"requests,omitempty"` // in the order of their calls

	// Readable says that a client or a server ran Java or Python, so that a replay can read its call sites.
	Readable bool `json:"readable,omitempty"`

	// The rest is about the user's code, and is collected only for a report.
	HasSites bool      `json:"has_sites,omitempty"` // it was collected
	Stacks   [][]Line  `json:"stacks,omitempty"`    // the calls in the user's module, innermost first
	Sites    []Site    `json:"sites,omitempty"`
	Sleeps   []Sleep   `json:"sleeps,omitempty"`
	Calls    []Call    `json:"calls,omitempty"` // in the order of time
	Sources  []Excerpt `json:"sources,omitempty"`

	Overtakings []Overtaking `json:"overtakings,omitempty"` // in the order of time

	Unread     []Unread    `json:"unread,omitempty"`
	TaskErrors []TaskError `json:"task_errors,omitempty"`
	// UnseenPackages are those that the test has named as its own, and that no stack has had.
	UnseenPackages []string `json:"unseen_packages,omitempty"`
}

// Unread says why a process lacks call sites.
type Unread struct {
	Client int    `json:"client"`
	Reason string `json:"reason"`
}

// TaskError is an exception that ended a task of a Java executor, and that nobody took from the task's Future.
type TaskError struct {
	Client    int           `json:"client"`
	At        clock.Instant `json:"at"`
	Exception string        `json:"exception"` // its class
	Message   string        `json:"message,omitempty"`
	Stack     StackID       `json:"stack"` // where it was made
}

// StackID is an index into Annotations.Stacks, plus 1. The zero value says that no call site is certain.
type StackID int

// Stack returns nil for an id that the annotations lack.
func (a *Annotations) Stack(id StackID) []Line {
	if a == nil || id < 1 || int(id) > len(a.Stacks) {
		return nil
	}
	return a.Stacks[id-1]
}

// Line is a line of the user's module.
type Line struct {
	File     string `json:"file"` // from the root of the module, with slashes
	Number   int    `json:"line"`
	Function string `json:"function"` // without its package: "consume", "Client.Lock"
}

// Excerpt is the source around a Line, as it was during the run.
type Excerpt struct {
	Around Line     `json:"around"`
	First  int      `json:"first"` // the number of Text[0]
	Text   []string `json:"text"`
}

// Site says where a program made an operation or a declaration.
type Site struct {
	Position uint64  `json:"position"` // Op.Call or Fact.Seq
	Stack    StackID `json:"stack"`
	// Inherited says that a library made it in the background, and that Stack is the call which started that work.
	Inherited bool `json:"inherited,omitempty"`
	// Library has the frames of libraries between Stack and ZooKeeper's client, such as those of a recipe.
	Library StackID `json:"library,omitempty"`
}

// Sleep is a time in which a goroutine or a thread was blocked at the same place whenever its stack was taken.
type Sleep struct {
	Client int           `json:"client"`
	Stack  StackID       `json:"stack"`
	In     string        `json:"in"` // "select", "chan receive", or the function that it has called: "zk.Lock.Lock"
	From   clock.Instant `json:"from"`
	Until  clock.Instant `json:"until"` // clock.Never if the run ended first
	After  uint64        `json:"after"` // the last position before From
	// Ended says that the goroutine does not sleep, but has ended. Stack is where it was last seen.
	Ended bool `json:"ended,omitempty"`
}

// Call is a request from one process to another, in a protocol that the history has no operations of, such as HTTP or gRPC.
type Call struct {
	From     int           `json:"from"` // as in Op.Client
	To       int           `json:"to"`
	Request  string        `json:"request"`
	Reply    string        `json:"reply,omitempty"`
	Sent     clock.Instant `json:"sent"`
	Answered clock.Instant `json:"answered"` // clock.Never if no reply arrived
	OneWay   bool          `json:"one_way,omitempty"`
	Failed   bool          `json:"failed,omitempty"`
	Stack    StackID       `json:"stack,omitempty"`
}

// RequestDetail has the arguments and the result of a ZooKeeper request.
type RequestDetail struct {
	Call  uint64 `json:"call"`            // of its Op
	Parts []Part `json:"parts,omitempty"` // the request itself, or the operations of a multi
}

// Part is one operation on one node.
type Part struct {
	Name      string   `json:"name"`
	Path      string   `json:"path"`
	Data      string   `json:"data,omitempty"` // written or read, and abridged
	Ephemeral bool     `json:"ephemeral,omitempty"`
	Version   *int32   `json:"version,omitempty"`  // that a write requires, or a read returns
	Children  []string `json:"children,omitempty"` // the first few, sorted
	More      int      `json:"more,omitempty"`     // children
	Error     string   `json:"error,omitempty"`    // of the operation that made a multi fail
}

// Request returns that of the operation with a position, or nil.
func (a *Annotations) Request(call uint64) *RequestDetail {
	if a == nil {
		return nil
	}
	i := sort.Search(len(a.Requests), func(i int) bool { return a.Requests[i].Call >= call })
	if i == len(a.Requests) || a.Requests[i].Call != call {
		return nil
	}
	return &a.Requests[i]
}

// SiteOf returns the call site of the operation or fact at a position, or 0.
func (a *Annotations) SiteOf(position uint64) StackID { return a.siteAt(position).Stack }

// LibraryOf returns the frames of libraries through which the operation at a position was made, or nil.
func (a *Annotations) LibraryOf(position uint64) []Line { return a.Stack(a.siteAt(position).Library) }

func (a *Annotations) siteAt(position uint64) Site {
	if a == nil {
		return Site{}
	}
	i := sort.Search(len(a.Sites), func(i int) bool { return a.Sites[i].Position >= position })
	if i == len(a.Sites) || a.Sites[i].Position != position {
		return Site{}
	}
	return a.Sites[i]
}
