package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// Fault is one at which a program may give up.
type Fault struct {
	held.Fault
	// Late says that it begins after the usual duration. Otherwise it is a long outage.
	Late bool
}

func (f Fault) String() string {
	if f.Late {
		return fmt.Sprintf("at a fault that began late, at %s", f.On.At)
	}
	return "in " + f.extent()
}

// length is the observed one. A fault may end before its time, as at a rival's takeover.
func (f Fault) length() clock.Span {
	if f.Off == nil {
		return f.On.Fault.For
	}
	return clock.Span(f.End().Sub(f.On.At).Round(time.Millisecond))
}

// extent returns "an outage of 1m20s".
func (f Fault) extent() string {
	if f.On.Fault.Is("pause") {
		return fmt.Sprintf("a pause of %s", f.length())
	}
	return fmt.Sprintf("an outage of %s", f.length())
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

// gaveUp covers a process from when a long or late fault has made a call of its own fail until it works again, and what waited for it.
func (j *judge) gaveUp(e *entry) decision {
	if !j.mayGiveUp() || j.run.Expected.has(e.Finding) {
		return decision{}
	}
	x := j.excuseOf(e)
	if x.proof == none {
		return decision{}
	}
	return decision{ruling: recorded.Doubted, warning: j.warning(e, x)}
}

// mayGiveUp is false for other services than ZooKeeper, whose calls are not in the history.
func (j *judge) mayGiveUp() bool { return len(j.run.Faults) > 0 && j.ZooKeeper }

func (j *judge) excuseOf(e *entry) excuse {
	if e.failure == nil {
		if x := j.bestOf(func(q quitter) proof { return j.waitedFor(e, q) }); x.proof != none {
			return x
		}
		return j.leftWithLastUpdate(e)
	}
	x := j.ownExcuse(*e.failure)
	if x.proof == none && !e.failure.invariant {
		x = j.bestOf(func(q quitter) proof { return j.failedWithout(*e.failure, q) })
	}
	return x
}

// ownExcuse judges a failure at its own time. The process has given up when its teardown is over.
func (j *judge) ownExcuse(x failure) excuse {
	e := j.judgeFailure(x)
	if x.endedAt.Sub(max(x.at, min(e.fault.End(), x.endedAt))) <= held.RetryGap {
		e.at = x.endedAt
	}
	return e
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

func (j *judge) warning(f *entry, e excuse) history.Warning {
	w := history.Warning{Kind: warnings.GaveUp, Rule: f.Rule, Subject: f.subject()}
	if who := j.HostName(e.process); e.proof == shown {
		w.Message = fmt.Sprintf("%s gave up %s, so %s is no finding: %s", who, e.fault, f.Rule, f.quote())
		w.Remedy = "if the program must outlast such a fault, let it retry; " + e.fault.howToRequire()
	} else {
		w.Message = fmt.Sprintf("this may be a bug, or may only follow from %s giving up %s: %s", who, e.fault, f.quote())
		w.Remedy = "check whether the program is wrong; " + e.fault.howToRequire()
	}
	return w
}

// warnOfExit tells of a process that has ended in a long outage without breaking a rule.
func (j *judge) warnOfExit(out *outcome.Outcome) {
	if slices.ContainsFunc(j.entries, func(e *entry) bool { return e.warning.Kind == warnings.GaveUp }) {
		return
	}
	for _, q := range j.quitters {
		if q.ended && !q.fault.Late && q.at < q.fault.End() {
			message := fmt.Sprintf("%s ended at %s, %s, so its recovery was not tested", j.HostName(q.process), q.at, q.fault)
			out.Warn(history.Warning{Kind: warnings.GaveUp, Message: message, Remedy: "if the program must outlast such an outage, let it retry"})
			return
		}
	}
}

// usualOutage is about as long as the outages of ordinary runs get.
const usualOutage = 10 * time.Second

// noteLongOutage tells the reader of each finding which outage had become longer than usual when its rule broke.
func (j *judge) noteLongOutage(out *outcome.Outcome) {
	if len(j.run.Faults) == 0 {
		return
	}
	for _, c := range out.Checks {
		for i := range c.Findings {
			finding := &c.Findings[i]
			last := j.citedBy(*finding).latest
			long := slices.DeleteFunc(slices.Clone(j.run.Faults), func(f Fault) bool {
				return f.Late || f.On.Fault.IsGraceful() || min(f.End(), last).Sub(f.On.At) <= usualOutage
			})
			if len(long) == 0 {
				continue
			}
			longest := slices.MaxFunc(long, func(a, b Fault) int { return cmp.Compare(a.length(), b.length()) })
			note := fmt.Sprintf(outageNote, longest.extent())
			finding.Detail = strings.TrimSuffix(finding.Detail, note) + note // that of a Go test's own assertion has it from its first check
		}
	}
}

const outageNote = `This run has %s. If the program need not survive one so long, state the longest that it must:
--longest-outage, longest_outage under faults in a scenario file or in pytest's marker, zootest.LongestOutage, or longestOutage in JUnit.
A saved plan keeps its outage, so delete that too.
`

// hasExitOfEach reports whether a finding is about processes that have all ended, so that none is left waiting.
func (c citation) hasExitOfEach() bool {
	stays := func(process int) bool {
		return !slices.ContainsFunc(c.facts, func(f *history.Fact) bool { return isExit(f) && f.Client == process })
	}
	return !slices.ContainsFunc(c.processes, stays)
}
