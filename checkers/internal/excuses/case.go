package excuses

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// Kind is a kind of contradiction, or a set of them.
type Kind uint16

// The kinds.
const (
	LockOverlap   Kind = 1 << iota // two declared holders of a lock
	LostUpdate                     // one of them overwrote the other's write
	NodeOverlap                    // two holders of a lock, with what their nodes add to the declarations
	LeaderOverlap                  // two leaders
	Overstay                       // a deposed holder or leader has not let go
	DeadGrant                      // a grant on a session that was replaced
	EarlyLeave                     // a party left a barrier while another was at work
	Stall                          // a lock, an election or a barrier makes no progress
	OwedItem                       // an acknowledged item is not processed
	FalseBelief                    // a declaration is still false after the faults
	Hang                           // a program has not returned
	Leak                           // goroutines or connections are left
	WholeRun                       // any of them
)

// nouns has the singular and the plural of each kind.
var nouns = map[Kind][2]string{
	LockOverlap:   {"overlap of lock holders", "overlaps of lock holders"},
	NodeOverlap:   {"overlap of lock holders", "overlaps of lock holders"},
	LeaderOverlap: {"overlap of leaders", "overlaps of leaders"},
	LostUpdate:    {"lost update", "lost updates"},
	Overstay:      {"late release", "late releases"},
	DeadGrant:     {"term on an ended session", "terms on ended sessions"},
	EarlyLeave:    {"early exit from a barrier", "early exits from barriers"},
	Stall:         {"stall", "stalls"},
	OwedItem:      {"unprocessed item", "unprocessed items"},
	FalseBelief:   {"false declaration", "false declarations"},
	Hang:          {"hang", "hangs"},
	Leak:          {"leak", "leaks"},
	WholeRun:      {"unchecked run", "unchecked runs"},
}

// Case is a contradiction, as far as its excuse depends on it. Each kind sets the fields that it has.
type Case struct {
	Kind   Kind
	Client int // the process that would be to blame
	// From and By are the positions between which something must have happened to it. At is the instant of By.
	From, By uint64
	At       clock.Instant

	Hold, Rival *held.Hold     // its own, and the one that it overlaps
	Name        string         // of the lock, election, barrier or queue, if there is no Hold
	Deadline    Deadline       // that it has missed
	Path        wire.Path      // the node whose change it has missed, if that is known
	Nodes       []wire.Path    // the nodes that it should not have
	Goroutine   *history.Group // that is left, or waits for a handshake
	Since       clock.Instant  // from when it should have acted

	Short      bool          // it had not lasted long enough when the run stopped waiting
	Unblocked  bool          // no node can be in its way
	NoConsumer bool          // no process is left to take the item
	Killed     *history.Fact // the kill of a process that may have taken an at-most-once item
	Strict     bool          // defects of libraries are findings
	InFull     bool          // each fault delays the Deadline as much as any can; a run waits that long, so it never stops too early
}

// Result is what becomes of a contradiction. The order is from best to worst.
type Result uint8

// The results.
const (
	Pass Result = iota
	Warning
	Limitation
	Bug
)

// Evidence is why a row applies.
type Evidence struct {
	How   string   // ends a message
	Proof []uint64 // positions

	ofOtherLibrary bool // the defect is not known to be that of the library which the row names
}

func evidence(position uint64, format string, args ...any) *Evidence {
	return &Evidence{How: "; " + fmt.Sprintf(format, args...), Proof: []uint64{position}}
}

// Excuse is the verdict on a Case. Its Row is empty if none applies.
type Excuse struct {
	Row
	Evidence
	Result Result
	kind   Kind
}

// For returns the first row of the table that has evidence for a contradiction.
func For(x *held.Index, c Case) Excuse {
	for _, row := range Table {
		if row.About&c.Kind == 0 {
			continue
		}
		if found := row.find(x, &c); found != nil {
			return Excuse{Row: row, Evidence: *found, Result: row.resultFor(&c), kind: c.Kind}
		}
	}
	return Excuse{Result: Bug}
}

func (r Row) resultFor(c *Case) Result {
	switch {
	case r.Defect != "" && c.Strict:
		return Bug
	case r.Limits&c.Kind != 0:
		return Limitation
	case r.Remedy != "":
		return Warning
	}
	return Pass
}

// Class returns that of the finding, and false if there is none.
func (e Excuse) Class() (outcome.Class, bool) {
	if e.Result == Limitation {
		return outcome.Limitation, true
	}
	return outcome.Bug, e.Result == Bug
}

// Count adds a contradiction that is no finding to those of a check. The first of each row is kept as the example.
func (e Excuse) Count(all *[]recorded.Excused, rule, message string, positions []uint64) {
	noun := nouns[e.kind]
	*all = recorded.AddExcused(*all, recorded.Excused{
		Name: e.Name, Count: 1, One: noun[0], Many: noun[1], When: e.When, Remedy: e.Remedy, Defect: e.DefectName(),
		Rule: rule, Message: message, Evidence: slices.Compact(sorting.Sorted(slices.Values(positions))),
	})
}
