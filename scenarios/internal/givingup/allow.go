package givingup

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/held"
	"github.com/zoobreak/zoobreak/internal/histories/optional"
)

// Fault is one at which a program may give up.
type Fault struct {
	history.FaultSpan
	// Late says that it begins after the usual duration. Otherwise it is a long outage.
	Late bool
}

func (f Fault) String() string {
	if f.Late {
		return fmt.Sprintf("at a fault that began late, at %s", f.On.At)
	}
	return fmt.Sprintf("in an outage of %s", f.On.Fault.For)
}

// Run is what the history does not say about its run.
type Run struct {
	Faults []Fault // in the order in which they began
	// Custom has the names of the test's own checkers.
	Custom []string
	// InGo says that the programs are Go functions, which commonly return on an error without a word.
	InGo bool
	// Expected, if set, selects the findings that stay, because the test expects them.
	Expected func(outcome.Finding) bool
}

// proof says how well the history shows that a finding follows from giving up.
type proof uint8

const (
	none proof = iota
	unclear
	shown
)

// excuse is a process that has given up, or may have.
type excuse struct {
	proof   proof
	process int // as in history.Op.Client
	at      clock.Instant
	fault   Fault
}

type judge struct {
	*held.Index
	run      Run
	quitters []quitter
}

// Allow turns into warnings the findings that follow from giving up, and those for which the history cannot tell.
func Allow(log *history.Log, out *outcome.Outcome, run Run) {
	if len(run.Faults) == 0 || log.End == nil {
		return
	}
	j := &judge{Index: held.Of(log), run: run}
	if !j.ZooKeeper { // the calls of other services are not in the history
		return
	}
	j.quitters = j.findQuitters(out.Findings())
	checks, excused := out.Checks[:0], false
	for _, c := range out.Checks {
		c.Findings = slices.DeleteFunc(c.Findings, func(f outcome.Finding) bool {
			if run.Expected != nil && run.Expected(f) {
				return false
			}
			e := j.excuseOf(f)
			if e.proof != none {
				excused = true
				out.Warn(j.warning(f, e))
			}
			return e.proof != none
		})
		if c.Verdict != outcome.Fail || len(c.Findings) > 0 {
			checks = append(checks, c)
		}
	}
	out.Checks = checks
	if !excused {
		j.warnOfExit(out)
	}
}

// excuseOf returns the weakest excuse among the failures that a finding stands for.
func (j *judge) excuseOf(f outcome.Finding) excuse {
	failures := j.failuresOf(f)
	if len(failures) == 0 {
		return j.bestOf(func(q quitter) proof { return j.waitedFor(f, q) })
	}
	weakest := excuse{proof: shown + 1}
	for _, x := range failures {
		e := j.judgeFailure(x)
		if e.proof == none && !x.invariant {
			e = j.bestOf(func(q quitter) proof { return j.failedWithout(x, q) })
		}
		if e.proof < weakest.proof {
			weakest = e
		}
	}
	return weakest
}

// bestOf returns the quitter that explains something best. It is no more certain than that the process has given up.
func (j *judge) bestOf(explains func(quitter) proof) (best excuse) {
	for _, q := range j.quitters {
		if p := min(q.proof, explains(q)); p > best.proof {
			best = q.excuse
			best.proof = p
		}
	}
	return best
}

// howToRequire says how a test demands that its program survives the fault. No limit on outages makes a fault less late.
func (f Fault) howToRequire() string {
	if f.Late {
		return "to make this a finding, set a duration that includes that time, or add a custom fault"
	}
	return "to make this a finding, state the longest outage that it must survive, or add a custom fault"
}

func (j *judge) warning(f outcome.Finding, e excuse) history.Warning {
	w := history.Warning{Kind: optional.GaveUp, Rule: f.Rule, Subject: f.Signature}
	if who := j.HostName(e.process); e.proof == shown {
		w.Message = fmt.Sprintf("%s gave up %s, so %s is no finding: %s", who, e.fault, f.Rule, f.Message)
		w.Remedy = "if the program must outlast such a fault, let it retry; " + e.fault.howToRequire()
	} else {
		w.Message = fmt.Sprintf("this may be a bug, or may only follow from %s giving up %s: %s", who, e.fault, f.Message)
		w.Remedy = "check whether the program is wrong; " + e.fault.howToRequire()
	}
	return w
}

// warnOfExit tells of a process that has ended in a long outage without breaking a rule.
func (j *judge) warnOfExit(out *outcome.Outcome) {
	for _, q := range j.quitters {
		if q.ended && !q.fault.Late && q.at < q.fault.End() {
			message := fmt.Sprintf("%s ended at %s, %s, so its recovery was not tested", j.HostName(q.process), q.at, q.fault)
			out.Warn(history.Warning{Kind: optional.GaveUp, Message: message, Remedy: "if the program must outlast such an outage, let it retry"})
			return
		}
	}
}

// usualOutage is about as long as the outages of ordinary runs get.
const usualOutage = 10 * time.Second

// NoteLongOutage tells the reader of each finding which outage had become longer than usual when its rule broke.
func NoteLongOutage(log *history.Log, out *outcome.Outcome, faults []Fault) {
	if len(faults) == 0 {
		return
	}
	for _, c := range out.Checks {
		for i := range c.Findings {
			finding := &c.Findings[i]
			last, longest := citedBy(log, *finding).latest, clock.Span(0)
			for _, f := range faults {
				if !f.Late && min(f.End(), last).Sub(f.On.At) > usualOutage {
					longest = max(longest, f.On.Fault.For)
				}
			}
			if note := fmt.Sprintf(outageNote, longest); longest > 0 { // the finding of a Go test's own assertion has it from its first check
				finding.Detail = strings.TrimSuffix(finding.Detail, note) + note
			}
		}
	}
}

const outageNote = `This run has an outage of %s. If the program need not survive one so long, state the longest that it must:
--longest-outage 30s, longest_outage under faults in a scenario file or in pytest's marker, zootest.LongestOutage, or longestOutage in JUnit.
A saved plan keeps its outage, so delete that too.
`

// citation is what the evidence of a finding names.
type citation struct {
	processes []int
	facts     []*history.Fact
	latest    clock.Instant // the end of the run, if it has no evidence
}

func citedBy(log *history.Log, f outcome.Finding) (c citation) {
	add := func(process int, at clock.Instant) {
		c.latest = max(c.latest, at)
		if process != 0 {
			c.processes = append(c.processes, process)
		}
	}
	for i := range log.Ops {
		if op := &log.Ops[i]; slices.Contains(f.Evidence, op.Call) {
			add(op.Client, op.CallAt)
		}
	}
	for i := range log.Facts {
		if x := &log.Facts[i]; slices.Contains(f.Evidence, x.Seq) {
			add(x.Client, x.At)
			c.facts = append(c.facts, x)
		}
	}
	if len(f.Evidence) == 0 && log.End != nil {
		c.latest = log.End.At
	}
	return c
}

// hasExitOfEach reports whether a finding is about processes that have all ended, so that none is left waiting.
func (c citation) hasExitOfEach() bool {
	stays := func(process int) bool {
		return !slices.ContainsFunc(c.facts, func(f *history.Fact) bool { return isExit(f) && f.Client == process })
	}
	return !slices.ContainsFunc(c.processes, stays)
}
