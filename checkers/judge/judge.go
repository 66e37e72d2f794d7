package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/silence"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Run is what the history does not say about its run.
type Run struct {
	Seed string
	// Strict makes a finding of each note about the program, and KnownDefects of each that names a library's defect.
	Strict, KnownDefects bool

	Checkers []checkers.Checker // all that have looked at the run
	Custom   []string           // the names of the test's own
	// Optional are the results of the checkers that the test has not asked for.
	Optional []outcome.Check
	// Suspects are what has stopped, or was late, although a correct program might do the same.
	Suspects []silence.Suspect
	// NeedData names the checkers that assume that committed data lasts.
	NeedData []string

	Faults []Fault // those at which a program may give up, in the order in which they began
	// StatesOutage says that the test has set the longest outage that its programs must survive.
	StatesOutage bool
	// InGo says that the programs are Go functions, which commonly return on an error without a word.
	InGo bool
	// Tests are the clients that run a test of a framework, through one of our libraries.
	Tests []int
	// Beyond says that the plan may exceed the fault model, and Lasting that some of its faults never end.
	Beyond, Lasting bool
	// UnaskedKills says that clients are killed only because the seed is strong.
	UnaskedKills bool
	// QuietRestart says that the only faults restart clients, and that the test has not asked for kills.
	QuietRestart bool
	// Staggered says that a control run has started the clients one after the other.
	Staggered bool
	// BrokenChecker says that a checker in another language has broken down.
	BrokenChecker bool

	// Expected has the findings that the test expects. Giving up does not excuse those.
	Expected Selection
	// Each of these is the evidence for the row of its name, which takes a knowledge of the scenario.
	ReusedVersion, NarrowWindow, BrokenServers, UnseenExpiry, TransientServer, LoggedOnly Selection
}

// Selection is a set of findings. A nil Selection is empty.
type Selection func(outcome.Finding) bool

func (s Selection) has(f outcome.Finding) bool { return s != nil && s(f) }

type judge struct {
	*held.Index
	run      Run
	events   map[uint64]event // by position
	entries  []*entry
	quitters []quitter
	attempts *attempts // see attemptsOfRun
}

// Decide rules on the findings of all checks, and writes the ledger. The checks keep the findings that stand, with their repeats.
func Decide(log *history.Log, out *outcome.Outcome, run Run) {
	j := &judge{run: run}
	j.collect(log, out)
	j.findQuitters()
	for _, e := range habitsLast(j.entries) {
		j.rule(e)
		e.afterStop = j.mayLackStopped(e)
	}
	j.guardSecondStart(out)
	for i := range out.Checks {
		j.keepStanding(&out.Checks[i], i)
	}
	book := ledger{out: out, run: run}
	for _, e := range j.entries {
		book.enter(e, run.Seed)
	}
	j.decideStorms(book)
	j.warnOfExit(out)
	j.noteLongOutage(out)
	setAsideUnsimulated(log, out, run.Checkers)
}

// rule gives an entry the ruling of the first row that covers it.
func (j *judge) rule(e *entry) {
	if e.ruling != "" {
		return
	}
	if e.previous != nil && e.previous.ruling == recorded.Stands { // the signature is reported anyway
		e.ruling = recorded.Stands
		return
	}
	for _, r := range table {
		if !slices.Contains(r.kinds, e.kind) {
			continue
		}
		if d := r.find(j, e); d.ruling != "" {
			e.decision, e.excuse = d, r.excuseOf(e)
			return
		}
	}
	e.ruling = recorded.Stands
}

// keepStanding groups the entries of the i-th check that stand by their signatures, and makes those its findings.
func (j *judge) keepStanding(c *outcome.Check, i int) {
	if len(c.Findings) == 0 {
		return
	}
	kept, open := []outcome.Finding{}, decision{}
	for _, e := range j.entries {
		switch {
		case e.check != i:
		case e.ruling == recorded.Stands:
			kept = addOccurrence(kept, e)
		case e.ruling == recorded.Undecided:
			if open.reason == "" {
				open = e.decision
			}
		default:
			c.Excused = recorded.AddExcused(c.Excused, e.example())
		}
	}
	c.Findings = kept
	switch {
	case len(kept) > 0:
	case open.reason != "":
		c.Verdict, c.Reason = open.verdict, open.reason
	default:
		c.Examined = max(c.Examined, 1)
		c.Settle()
	}
}

// addOccurrence adds an entry to the last finding if it repeats that. A bug replaces a limitation, which may be accepted.
func addOccurrence(findings []outcome.Finding, e *entry) []outcome.Finding {
	if e.previous == nil || e.previous.ruling != recorded.Stands {
		return append(findings, e.Finding)
	}
	first, repeat := &findings[len(findings)-1], e.Finding
	repeats := first.Repeats
	if repeat.Class == outcome.Bug && first.Class == outcome.Limitation {
		*first, repeat = repeat, *first
	}
	first.Repeats = append(repeats, repeat)
	return findings
}
