package processes

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/callsites"
	"github.com/zoobreak/zoobreak/sim/callsites/goroutines"
)

// Collector gathers the call sites of one run.
type Collector struct {
	log     *history.Log
	now     func() clock.Instant
	store   *callsites.Store
	sources sources
	guests  []*Guest
	tested  []testedPackage

	trackers []*goroutines.Tracker // one for each process of Go
}

// New returns the collector of the run that writes a log. Packages are those that the test has named as its own.
func New(log *history.Log, now func() clock.Instant, packages []string) *Collector {
	c := &Collector{log: log, now: now, store: callsites.NewStore()}
	for _, name := range packages {
		c.tested = append(c.tested, testedPackage{name: name})
	}
	return c
}

// Guest is a client or a server, through all its incarnations.
type Guest struct {
	*Collector
	number   int // as in history.Op.Client
	realFile func(name string) string

	inProject bool   // one of its frames of Java has been found in the project's source
	hasLines  bool   // one of its stacks has had a line of the user's
	problem   string // the first reason why a stack could not be read

	written    []written
	sleeps     []sleep
	taskErrors []*taskError
}

// Guest adds one that starts in a real directory. RealFile translates a path of its programs, or returns "".
func (c *Collector) Guest(number int, dir string, realFile func(name string) string) *Guest {
	c.sources.addDirectory(dir)
	c.guests = append(c.guests, &Guest{Collector: c, number: number, realFile: realFile})
	return c.guests[len(c.guests)-1]
}

// Step is something that a thread is about to add to the history.
type Step struct {
	guest   *Guest
	lines   []recorded.Line
	callers []recorded.Line // the frames of the recipe whose listener this is
	logged  bool            // the user's code has printed it, or has called a logger itself

	ops, facts int // the lengths of the history before it
}

// Recorded gives the step's call site to what the guest has declared or printed since the step began. A nil Step does nothing.
func (s *Step) Recorded() {
	if s != nil {
		s.place(s.logged, true)
	}
}

// Completed is Recorded for a declaration that has taken time. Lines and other facts since then are not its own.
func (s *Step) Completed() { s.place(false, false) }

func (s *Step) place(lines, allFacts bool) {
	g := s.guest
	place := func(position uint64, library []recorded.Line) {
		if !g.store.Has(position) {
			g.store.Place(position, callsites.Site{Lines: s.lines, Library: library})
		}
	}
	for _, op := range g.log.Ops[s.ops:] {
		isOwnLine := lines && op.Source != history.FromSimulator
		if op.Client == g.number && op.Kind != history.Wire && (op.Kind != history.Note || isOwnLine) {
			place(op.Call, nil)
		}
	}
	for _, f := range g.log.Facts[s.facts:] {
		if f.Client == g.number && (allFacts || strings.HasPrefix(string(f.Kind), "declared.")) {
			place(f.Seq, s.callers)
		}
	}
}

// Failed gives a printed stack to the guest's latest fact, which is its crash, its hang or its busy thread.
func (g *Guest) Failed(stack []history.Site) {
	kinds := []history.FactKind{history.ProcessFailed, history.Spinning}
	if n := len(g.log.Facts); n > 0 && g.log.Facts[n-1].Client == g.number && slices.Contains(kinds, g.log.Facts[n-1].Kind) {
		g.store.Place(g.log.Facts[n-1].Seq, callsites.Site{Lines: g.userLines(stack)})
	}
}

// Raised gives a printed stack to the latest line of output that has the message of its exception.
func (g *Guest) Raised(message string, stack []history.Site) {
	for _, op := range slices.Backward(g.log.Ops) {
		if op.Kind == history.Note && op.Client == g.number && message != "" && strings.Contains(op.Name, message) {
			g.store.Place(op.Call, callsites.Site{Lines: g.userLines(stack)})
			return
		}
	}
}

// Annotate writes down what has been found.
func (c *Collector) Annotate(a *recorded.Annotations) {
	for _, g := range c.guests {
		g.placeRequests()
	}
	c.store.Annotate(a)
	for _, t := range c.trackers {
		t.AnnotateSleeps(a)
	}
	for _, p := range c.tested {
		if !p.seen {
			a.UnseenPackages = append(a.UnseenPackages, p.name)
		}
	}
	for _, g := range c.guests {
		for _, s := range g.sleeps {
			s.Stack = c.store.Keep(a, s.lines)
			a.Sleeps = append(a.Sleeps, s.Sleep)
		}
		for _, e := range g.taskErrors {
			if !e.read {
				e.Stack = c.store.Keep(a, e.lines)
				a.TaskErrors = append(a.TaskErrors, e.TaskError)
			}
		}
		if !g.hasLines && g.problem != "" {
			a.Unread = append(a.Unread, recorded.Unread{Client: g.number, Reason: g.problem})
		}
	}
}
