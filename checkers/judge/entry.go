package judge

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// entry is one occurrence of something that has gone wrong.
type entry struct {
	outcome.Finding
	kind    recorded.RuleKind
	process int // as in history.Op.Client; 0 if it is not known
	// since is the time of its first evidence, and at is when the rule broke. For a lack of progress, that is the end of the run.
	since, at clock.Instant
	failure   *failure      // nil unless it is a crash, a panic or a failed assertion
	attempt   *history.Fact // the end of a call that may fail only because of a fault, if it is that
	refusal   *history.Op   // the request whose refusal by ZooKeeper has made that call fail, if one has

	check     int           // the index of its check in the outcome, or noCheck
	previous  *entry        // the occurrence before it with the same signature
	optional  bool          // the test has not asked for its rule
	afterStop bool          // see recorded.Entry
	innocent  string        // what a correct program may have done, if it is only a suspect
	sent      int           // of such a suspect: see recorded.Entry
	delayed   time.Duration // likewise

	decision
	excuse recorded.Excused
}

const noCheck = -1

// example returns its excuse, with what a report needs to show it.
func (e *entry) example() recorded.Excused {
	x := e.excuse
	x.Rule, x.Message, x.Evidence = e.Rule, e.Message, e.Evidence
	return x
}

// collect makes the entries of a run. Most runs have none, and need no index.
func (j *judge) collect(log *history.Log, out *outcome.Outcome) {
	hasEntries := func(c outcome.Check) bool { return len(c.Findings)+len(c.Excused) > 0 }
	view := *log
	view.End = cmp.Or(log.End, &history.End{}) // the histories of early releases have none
	outsideChecks := len(j.run.Suspects) + len(view.End.ProvokedCrashes) + len(view.End.RepeatedErrors)
	if len(j.run.Faults)+outsideChecks == 0 && !j.run.QuietRestart && !slices.ContainsFunc(slices.Concat(out.Checks, j.run.Optional), hasEntries) {
		return
	}
	j.Index = held.Of(&view)
	for i, c := range out.Checks {
		j.addCheck(c, i)
	}
	for _, c := range j.run.Optional {
		j.addCheck(c, noCheck)
	}
	for _, c := range j.End.ProvokedCrashes {
		j.addProvoked(c)
	}
	for _, s := range j.run.Suspects {
		j.addSuspect(s)
	}
}

func (j *judge) addCheck(c outcome.Check, index int) {
	for _, first := range c.Findings {
		repeats := first.Repeats
		first.Repeats = nil
		last := j.add(first, index, nil)
		for _, r := range repeats {
			if r.Rule != "" {
				j.add(r, index, nil)
				continue
			}
			f := first
			f.Class, f.Message, f.Detail, f.Evidence, f.Assertion, f.Cause = r.Class, r.Message, r.Detail, r.Evidence, r.Assertion, 0
			f.Defect = r.Defect
			last = j.add(f, index, last)
		}
	}
	for _, x := range c.Excused {
		f := outcome.Finding{Checker: c.Name, Rule: x.Rule, Class: outcome.Bug, Message: x.Message, Evidence: x.Evidence, Defect: x.Defect}
		e := j.add(f, noCheck, nil)
		e.decision = byChecker(x)
		e.excuse = recorded.Excused{Name: x.Name, Count: x.Count, One: x.One, Many: x.Many, When: x.When, Defect: x.Defect}
	}
}

func (j *judge) add(f outcome.Finding, check int, previous *entry) *entry {
	cited := j.citedBy(f)
	e := &entry{Finding: f, check: check, previous: previous, optional: check == noCheck, since: cited.earliest, at: cited.latest}
	e.kind, e.failure = j.run.kindOf(f), j.failureOf(f, cited)
	if len(cited.processes) > 0 {
		e.process = cited.processes[len(cited.processes)-1]
	}
	switch {
	case e.failure != nil:
		e.process, e.at, e.kind = e.failure.process, e.failure.at, e.failure.kind()
	case f.Rule == string(recorded.Attempt) && cited.endOfFailedCall() != nil:
		j.describeAttempt(e, cited.endOfFailedCall())
	case e.kind == recorded.Progress || e.kind == recorded.OwnCheck:
		e.at = max(e.at, j.End.At)
	}
	j.entries = append(j.entries, e)
	return e
}

// addProvoked adds a crash that no checker reports.
func (j *judge) addProvoked(c recorded.ProvokedCrash) {
	x := j.crashFailure(c.BackgroundCrash)
	x.after, x.part = c.After, c.Part
	describe := runchecks.Provoked
	if c.Part != "" {
		describe = runchecks.Unhandled
	}
	j.entries = append(j.entries, &entry{
		Finding: describe(j.Log, c), kind: x.kind(), process: c.Client, since: c.At, at: c.At, failure: &x,
		check: noCheck, optional: true,
	})
}

// event is an operation or a fact.
type event struct {
	process int
	at      clock.Instant
	until   clock.Instant // of an acquisition, when it was granted
	fact    *history.Fact
}

// citation is what the evidence of a finding names.
type citation struct {
	processes        []int
	facts            []*history.Fact
	earliest, latest clock.Instant // the whole run, if it has no evidence
}

func (j *judge) citedBy(f outcome.Finding) citation {
	c := citation{earliest: clock.Never}
	for _, position := range f.Evidence {
		e, ok := j.eventAt(position)
		if !ok {
			continue
		}
		c.earliest, c.latest = min(c.earliest, e.at), max(c.latest, e.at, e.until)
		if e.process != 0 {
			c.processes = append(c.processes, e.process)
		}
		if e.fact != nil {
			c.facts = append(c.facts, e.fact)
		}
	}
	if c.earliest == clock.Never {
		c.earliest, c.latest = 0, j.End.At
	}
	return c
}

func (j *judge) eventAt(position uint64) (event, bool) {
	if j.events == nil {
		j.events = make(map[uint64]event, len(j.Ops)+len(j.Facts))
		for i := range j.Ops {
			op := &j.Ops[i]
			e := event{process: op.Client, at: op.CallAt}
			if op.Kind == history.Acquire && op.Return != 0 {
				e.until = op.ReturnAt
			}
			j.events[op.Call] = e
		}
		for i := range j.Facts {
			f := &j.Facts[i]
			j.events[f.Seq] = event{process: f.Client, at: f.At, fact: f}
		}
	}
	e, ok := j.events[position]
	return e, ok
}
