package collections

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	models "github.com/zoobreak/zoobreak/checkers/jepsenmodels"
	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const threat = "fault before healing"

// Sets and queues have the rules of the models for Jepsen's histories. Those models cannot check a run: their findings
// name lines of a file, and a timeline needs positions in the history.
var (
	setRules   = valueRules{modelRule("SET-lost"), modelRule("SET-unexpected")}
	queueRules = valueRules{modelRule("QUEUE-lost"), modelRule("QUEUE-unexpected")}
	logRules   = valueRules{
		rule("LOG-lost", "The last read of a log has every value whose append was acknowledged before it."),
		rule("LOG-unexpected", "A read of a log has only values that may have been appended."),
	}
	offsetsRule   = rule("LOG-offsets", "An offset of a log always holds the same value, and a later append gets a higher offset.")
	duplicateRule = rule("LOG-duplicate", "A value that was appended once is in the log at most once.")

	readsRule    = optionalRule(opname.ReadsLast, "A value that a client has read is in the final read, as if its write had been acknowledged.")
	prefixRule   = optionalRule(opname.LogPrefix, "A read of a log has every entry below its last one.")
	replicasRule = optionalRule(opname.ReplicasAgree, "After the faults, all servers that answer come to have the same content.")
)

// valueRules are the two rules that every collection has.
type valueRules struct{ lost, unexpected checkers.Rule }

func rule(id, quote string) checkers.Rule {
	return checkers.Rule{ID: id, Checker: opname.Checker, Quote: quote, Class: outcome.Bug, Severity: checkers.Safety, Threat: threat}
}

// optionalRule returns a rule that has a checker to itself, of the same name.
func optionalRule(id, quote string) checkers.Rule {
	r := rule(id, quote)
	r.Checker = id
	return r
}

func optionalChecker(rule checkers.Rule, examine func(*checkers.Evidence, *checkers.Result)) optional.Checker {
	return optional.Checker{Checker: checkers.New(rule.Checker, []checkers.Rule{rule}, func(e *checkers.Evidence, r *checkers.Result) {
		r.Threat(threat, len(e.FaultSpans()))
		examine(e, r)
	})}
}

// OptionalRules lists the rules of the ready workloads that a correct system need not keep.
func OptionalRules() []checkers.Rule { return []checkers.Rule{readsRule, prefixRule, replicasRule} }

func modelRule(id string) checkers.Rule {
	all := models.Rules()
	return rule(id, all[slices.IndexFunc(all, func(r models.Rule) bool { return r.ID == id })].Quote)
}

// LogRules lists the rules that only this package checks.
func LogRules() []checkers.Rule {
	return []checkers.Rule{logRules.lost, logRules.unexpected, offsetsRule, duplicateRule}
}

func (v valueRules) checker(examine func(*checkers.Evidence, *checkers.Result, writes), more ...checkers.Rule) checkers.Checker {
	return checkers.New(opname.Checker, append(more, v.lost, v.unexpected), func(e *checkers.Evidence, r *checkers.Result) {
		r.Threat(threat, len(e.FaultSpans()))
		examine(e, r, writesOf(e, r, v))
	})
}

// Acknowledged leaves a run undecided unless a client's write was acknowledged before the final read. Without one, every other
// check of a workload holds trivially.
func Acknowledged() checkers.Checker {
	return checkers.New(opname.Acknowledged, nil, func(e *checkers.Evidence, r *checkers.Result) {
		acked, reason := 0, "no write of the workload was acknowledged"
		if slices.ContainsFunc(e.Ops, func(op history.Op) bool { return opname.Is(&op, opname.Submit) }) {
			reason = "no job of the workload was accepted"
		}
		lastError := ""
		for i := 0; i < len(e.Ops) && e.Ops[i].Kind != history.Probe; i++ {
			if op := &e.Ops[i]; opname.IsWrite(op) && op.Status == history.OK && op.Client != 0 { // that of the probe only showed readiness
				acked++
			} else if op.Error != "" {
				lastError = "; the last error was: " + op.Error
			}
		}
		if r.Examined(acked); acked == 0 {
			r.Undecided(reason + lastError)
		}
	})
}

// The signatures of a value that should not exist.
const neverWritten, writeFailed = "never written", "its write failed"

// checkWritten reports the first of the values that no client had tried to write when the read returned.
func (all writes) checkWritten(r *checkers.Result, read *history.Op, values ...string) {
	for _, v := range values {
		if w := all.byValue[v]; w == nil || w.Call > read.Return {
			r.Find(all.rules.unexpected.ID, neverWritten, outcome.Bug, []uint64{read.Call},
				"%s read %q at %s, which no client had written", r.HostName(read.Client), history.Abridge([]byte(v)), read.ReturnAt)
			r.Headline("a value appears that was never written")
			return
		} else if w.Status == history.Fail {
			r.Find(all.rules.unexpected.ID, writeFailed, outcome.Bug, []uint64{w.Call, read.Call},
				"%s read %q at %s, though its write had failed for certain", r.HostName(read.Client), v, read.ReturnAt)
			r.Headline("a failed write takes effect")
			return
		}
	}
}

// checkKept reports the values that were acknowledged before the final read began and are not among those found,
// unless there are at most excused of them.
func (all writes) checkKept(r *checkers.Result, final *history.Op, found []string, excused int) {
	present := setOf(found)
	acked := slices.DeleteFunc(slices.Clone(all.inOrder), func(w write) bool { return w.Status != history.OK || w.Return > final.Call })
	total := len(acked)
	r.Examined(total)
	lost := slices.DeleteFunc(acked, func(w write) bool { return present[w.value] })
	if len(lost) <= excused {
		return
	}
	byReturn := func(a, b write) int { return cmp.Compare(a.Return, b.Return) }
	first, last := slices.MinFunc(lost, byReturn), slices.MaxFunc(lost, byReturn)
	when := "at " + first.ReturnAt.String()
	if len(lost) > 1 {
		when = fmt.Sprintf("from %s to %s", first.ReturnAt, last.ReturnAt)
	}
	if excused > 0 {
		when += fmt.Sprintf("; dequeues of unknown outcome can account for %d", excused)
	}
	format := "lost %d of %d acknowledged values: %s, acknowledged %s"
	if first.Name == opname.Submit {
		format = "no worker did %d of %d accepted jobs: %s, accepted %s"
	}
	r.Find(all.rules.lost.ID, "missing after the faults", outcome.Bug, []uint64{first.Call, last.Call, final.Call}, format, len(lost), total, quoteSome(lost), when)
	r.Headline(lossHeadline(first.Name, len(lost)-excused, excused > 0))
}

func lossHeadline(call string, n int, atLeast bool) string {
	thing, fate := "acknowledged write", "lost"
	if call == opname.Submit {
		thing, fate = "accepted job", "never done"
	}
	text := fmt.Sprintf("%d %ss are %s", n, thing, fate)
	if n == 1 {
		text = fmt.Sprintf("1 %s is %s", thing, fate)
	}
	if atLeast {
		return "at least " + text
	}
	return text
}

func quoteSome(all []write) string {
	const most = 3
	var quoted []string
	for _, w := range all[:min(len(all), most)] {
		quoted = append(quoted, fmt.Sprintf("%q", w.value))
	}
	if len(all) > most {
		quoted = append(quoted, "...")
	}
	return strings.Join(quoted, ", ")
}
