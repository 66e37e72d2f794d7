package worker

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/traceback"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/scenarios"
)

// lost is the outcome of a run whose worker ended without one.
func lost(q trial.Trial, c *child) *outcome.Outcome {
	if o := crashedFromOutside(q, c.stderr.String()); o != nil {
		return o
	}
	if ranOutOfMemory(c) {
		return undecided(q, history.Limit{
			Kind: history.Unsupported, Cause: "the worker ran out of memory", Remedy: "give the test more memory, or fewer workers",
		})
	}
	if c.slow && c.gaveUp.Load() {
		return tooSlow(q, slowFactor*c.patience)
	}
	what, why := "crashed", cmp.Or(firstPanic(c.stderr.String()), c.cmd.ProcessState.String())
	if c.gaveUp.Load() {
		what, why = "hung", fmt.Sprintf("it had said nothing for %v", c.patience)
	} else if c.cmd.ProcessState.ExitCode() == exitRunaway {
		what = "hung"
	}
	where, detail := culprit(c.stderr.String()), ""
	if c.gaveUp.Load() {
		detail = usersStacks(c.stderr.String())
		where = culprit(detail)
	}
	if where != "" {
		where = ", in " + where
	}
	unmasked := "worker-" + what + ": " + scenarios.Shape(why)
	why = secret.NewSet(secret.FromProcess(), nil).Mask().Text(why)
	f := outcome.Finding{
		Checker: "worker", Rule: "worker-" + what, Class: outcome.Bug,
		Signature: "worker-" + what + ": " + scenarios.Shape(why),
		Message:   "the process that ran this plan " + what + ": " + why + where,
		Detail:    detail,
		Quote:     "A program under test neither crashes nor hangs its process.",
	}
	if f.Signature != unmasked {
		f.Aliases = f.Aliases.With(f.Signature, unmasked)
	}
	if what == "crashed" {
		_, f.Stack = traceback.Parse(c.stderr.String())
	}
	o := &outcome.Outcome{Scenario: q.Of.Name, Seed: label(q), Checks: []outcome.Check{failedCheck(f)}, Faults: []outcome.FaultCount{}, Plan: q.Plan}
	judge.Settle(o, judge.Needs{})
	return o
}

// failedCheck is the check that has found this, and looked at nothing else.
func failedCheck(f outcome.Finding) outcome.Check {
	check := outcome.Check{Name: f.Checker, Examined: 1, Findings: []outcome.Finding{f}}
	check.Settle()
	return check
}

// label names the seed that the request's plan is of.
func label(q trial.Trial) string {
	if p, err := scenarios.ParsePlan(q.Plan); err == nil {
		return p.Seed
	}
	return q.Seed.String()
}

// firstPanic picks the line that says why, and where.
func firstPanic(stderr string) string {
	lines := strings.Split(strings.TrimSpace(strings.TrimPrefix(stderr, coverageWarning)), "\n")
	for _, l := range lines {
		if strings.HasPrefix(l, "panic:") || strings.HasPrefix(l, "fatal error:") {
			return l
		}
	}
	return lines[len(lines)-1]
}

// outOfMemory matches how the Go runtime ends when the system refuses it memory.
var outOfMemory = regexp.MustCompile(`(?m)^(fatal error: (runtime: )?(out of memory|cannot allocate memory)|runtime/cgo: pthread_create failed)`)

// ranOutOfMemory says nothing about the program, because the limit is the machine's.
func ranOutOfMemory(c *child) bool { return outOfMemory.MatchString(c.stderr.String()) }

// usersStacks returns the first few goroutines of a dump that are in the test or its libraries. Those that can run come first.
func usersStacks(dump string) string {
	const most = 5
	var running, blocked []string
	for block := range strings.SplitSeq(dump, "\n\n") {
		_, sites := traceback.Parse(block)
		isUsers := func(s history.Site) bool { return s.Origin == history.InTest || s.Origin == history.InLibrary }
		switch header, _, _ := strings.Cut(block, "\n"); {
		case !slices.ContainsFunc(sites, isUsers) || !strings.Contains(header, "synctest bubble"):
		case strings.Contains(header, "[run"):
			running = append(running, block)
		default:
			blocked = append(blocked, block)
		}
	}
	all := append(running, blocked...)
	return strings.Join(all[:min(len(all), most)], "\n\n")
}
