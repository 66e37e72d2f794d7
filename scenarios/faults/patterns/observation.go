package patterns

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/silence"
	"github.com/zoobreak/zoobreak/clock"
	triggers "github.com/zoobreak/zoobreak/scenarios/internal/aim"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// Observation is what a run shows of the programs under test. Its times count like those of faults.
type Observation struct {
	Complete bool `json:"complete,omitempty"` // the run reached its end; otherwise the rest is empty
	Failed   bool `json:"failed,omitempty"`   // it has a finding
	// CannotStartTwice says that a quiet restart has failed because a client repeated its completed work. It may be incomplete.
	CannotStartTwice bool `json:"cannot_start_twice,omitempty"`

	Conditions bool         `json:"conditions,omitempty"` // the test states what must come to hold
	Deadlines  bool         `json:"deadlines,omitempty"`  // it states how long something may take
	Holders    bool         `json:"holders,omitempty"`    // a program has declared a lock or leadership
	Exits      []clock.Span `json:"exits,omitempty"`      // when programs ended by themselves
	// Finishes are the exits that have left a view or a registration declared.
	Finishes []silence.Finish `json:"finishes,omitempty"`
	// FiniteCalls has the signatures of the attempts that have come to an end in a run that shows the habits.
	FiniteCalls []string `json:"finite_calls,omitempty"`
	// LongestLimit is that of the deadlines which hold during faults, or 0.
	LongestLimit clock.Span `json:"longest_limit,omitempty"`

	Classes []caveats.Summary `json:"classes,omitempty"`
	// Only a run that is made to observe has these two, because they take hooks that other runs lack.
	Unguarded []string         `json:"unguarded,omitempty"` // the names of the classes that had such a request
	Triggers  []triggers.Count `json:"triggers,omitempty"`
	// Activity is set in such a run too, if the test may have asked for faults of clients.
	Activity *triggers.Activity `json:"activity,omitempty"`
	// Lives has an entry for each client then.
	Lives []Life `json:"lives,omitempty"`

	// Writes are those of an existing test whose replies can be lost, if the run has WatchedWrites.
	Writes        []lostreply.Target `json:"writes,omitempty"`
	WatchedWrites bool               `json:"watched_writes,omitempty"`
	// Uses are the requests after Started, in such a run too. Recovery has those that only a recovery sends: see WithRecovery.
	Uses     []caveats.Use `json:"uses,omitempty"`
	Recovery []caveats.Use `json:"recovery,omitempty"`

	// Only the pattern stops aims by these, and only its runs and the observing runs of a thorough hunt have them.
	Steps    []caveats.Step `json:"steps,omitempty"`
	Stops    []Stopped      `json:"stops,omitempty"`
	Revealed []caveats.Step `json:"revealed,omitempty"` // the steps that only earlier runs with faults have had
	Descent  *Descent       `json:"descent,omitempty"`

	// ZooKeeperUsers are the user's servers that have dialed ZooKeeper.
	ZooKeeperUsers []int `json:"zookeeper_users,omitempty"`
	// Dialed are the servers and clients to which another process has connected, by their numbers in the history.
	Dialed []int `json:"dialed,omitempty"`
	// Warm is when the clients had done most of the work of a costly start, or 0. StartOnly names the classes without a later request.
	Warm      clock.Span `json:"warm,omitempty"`
	StartOnly []string   `json:"start_only,omitempty"`

	// Habits are set by a run that learns them. Resumed is set by one that could be repeated with a wait for them.
	Habits  []habits.Habit  `json:"habits,omitempty"`
	Resumed *habits.Resumed `json:"resumed,omitempty"`

	// Mishaps are for shrinking, so only a run that has failed has them. They leave the worker among its clues.
	Mishaps []caveats.Mishap `json:"-"`
	// Timetable is for shrinking too, and leaves the worker only on request.
	Timetable caveats.Timetable `json:"-"`
}

// With returns the observation together with the classes and steps that only another run had.
func (o Observation) With(other Observation) Observation {
	known, knownUnguarded := o.Classes, o.Unguarded
	o.Classes, o.Unguarded = slices.Clone(known), slices.Clone(knownUnguarded)
	o.Revealed = o.revealedWith(other.Steps)
	for _, c := range other.Classes {
		if !slices.ContainsFunc(known, func(k caveats.Summary) bool { return k.Name == c.Name }) {
			o.Classes = append(o.Classes, c)
		}
	}
	for _, name := range other.Unguarded {
		if !slices.Contains(knownUnguarded, name) {
			o.Unguarded = append(o.Unguarded, name)
		}
	}
	return o
}

// A numbering is one of the ways in which selectors count the classes of a run.
type numbering struct {
	selector func(n int) string // from 1
	count    func(*Observation) int
}

var (
	allClasses       = numbering{caveats.Numbered, countClasses(func(caveats.Summary) bool { return true })}
	writingClasses   = numbering{caveats.NumberedWrite, countClasses(func(c caveats.Summary) bool { return c.Writes })}
	watchingClasses  = numbering{caveats.NumberedWatch, countClasses(func(c caveats.Summary) bool { return c.Watches })}
	unguardedClasses = numbering{
		func(n int) string { return caveats.Unguarded(caveats.Numbered(n)) },
		func(o *Observation) int { return len(o.Unguarded) },
	}
)

func countClasses(counts func(caveats.Summary) bool) func(*Observation) int {
	return func(o *Observation) (n int) {
		for _, c := range o.Classes {
			if counts(c) {
				n++
			}
		}
		return n
	}
}

// hand is the classes that one plan aims at: those from first up to end, counted from 0.
type hand struct {
	first, end uint64
	round      uint64 // how often these classes have been dealt before
}

// deal divides the observed classes into hands for which a run has room, and returns that of a turn. A plan that is drawn
// without an observation gets the first hand.
func (s *System) deal(n numbering, room, turn uint64) hand {
	if s.Seen == nil {
		return hand{end: room, round: turn}
	}
	classes := uint64(n.count(s.Seen))
	hands := max(1, (classes+room-1)/room)
	size := (classes + hands - 1) / hands
	first := turn % hands * size
	return hand{first: first, end: min(first+size, classes), round: turn / hands}
}
