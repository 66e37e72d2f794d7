package judge

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/habits"
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// A restart of an in-process guest does not reset package-level variables. The runtime notices a mutex or a channel that a
// killed incarnation holds. Any other such state, such as a counter, a flag or a registry, is found by the rows here.

// mayShareState reports whether the run is a whole one on the deterministic runtime.
func (r *review) mayShareState() bool { return r.IsWhole && r.out.Tier == "B" }

func isPanic(f outcome.Finding) bool { return f.Rule == string(history.GuestPanicked) }

// panicsAfresh is false in a reused worker, whose panic is audited first: a new process may be all that it needs.
func (r *review) panicsAfresh() bool {
	return r.mayShareState() && !r.Reused && len(r.findings(isPanic)) > 0
}

// secondStart sets a panic aside that needs no fault, but only a second start in one process. If the first start panics alike, that
// is the program's bug. With several processes the first may panic too, but in a later process than the second.
func (r *review) secondStart() {
	first, hasFirst := r.ask(Question{Change: FirstStart})
	second, hasSecond := r.ask(Question{Change: SecondStart})
	if !hasFirst || !hasSecond {
		return
	}
	isAlike := first.Outcome != nil && second.Outcome != nil && first.Outcome.Digest != "" && first.Outcome.Digest == second.Outcome.Digest
	open := r.findings(func(f outcome.Finding) bool { return isPanic(f) && !second.shows(f) && !first.shows(f) })
	if len(open) > 0 && !isAlike && !second.reachedEnd() {
		r.leaveUndecided(among(open...))
	}
	r.explainByLimit(func(f outcome.Finding) *history.Limit {
		if !isPanic(f) || !second.shows(f) || first.shows(f) && panicked(first.Outcome) == panicked(second.Outcome) {
			return nil
		}
		known, _ := second.Outcome.Find(f.Signature)
		return &history.Limit{
			Kind: history.SharedState, Stack: known.Stack,
			Cause:  "the program panics whenever it starts a second time in one process, also without faults and with an empty disk",
			Remedy: "guests share package-level variables, which a real restart would reset: register or close it only once, or run the program as a real process",
		}
	})
}

// panicked returns the process whose panic ended a run, or 0 if that is not known.
func panicked(o *outcome.Outcome) int {
	if o.History == nil || o.History.End == nil || o.History.End.Abort == nil {
		return 0
	}
	return o.History.End.Abort.Client
}

// explainByLimit sets the findings aside for which a function returns a limit.
func (r *review) explainByLimit(explain func(outcome.Finding) *history.Limit) {
	out, known := r.out, len(r.out.Doubts)
	setAside(out, func(f outcome.Finding) []history.Limit {
		l := explain(f)
		if l == nil {
			return nil
		}
		if !slices.ContainsFunc(out.Limits, func(old history.Limit) bool { return reflect.DeepEqual(old, *l) }) {
			out.Limits = append(out.Limits, *l)
		}
		return []history.Limit{*l}
	})
	if len(out.Doubts) > known {
		out.Settle(0)
	}
}

// isAboutProgress reports whether a finding is a stall of a user's programs.
func isAboutProgress(f outcome.Finding) bool {
	return f.Rule == "service-recovers" || f.Rule == habits.Rule || slices.ContainsFunc(guestchecks.Rules(), func(r checkers.Rule) bool {
		return r.ID == f.Rule && r.Severity == checkers.Progress
	})
}

func (r *review) stallsAfterKill() bool {
	return r.mayShareState() && !r.panicsAfresh() && r.KilledGuests && len(r.findings(isAboutProgress)) > 0
}

// heldByKilled sets a lack of progress aside that ends when the killed incarnations may finish what they were doing.
func (r *review) heldByKilled() {
	revived, answered := r.ask(Question{Change: Revived})
	hasEnded := func(f outcome.Finding) bool { return isAboutProgress(f) && !revived.breaks(f.Rule) }
	switch ended := r.findings(hasEnded); {
	case !answered || len(ended) == 0:
	case !revived.reachedEnd():
		r.leaveUndecided(among(ended...))
	default:
		limits := revived.Outcome.Limits
		i := slices.IndexFunc(limits, func(l history.Limit) bool { return l.Kind == history.HeldByKilled })
		r.explainByLimit(func(f outcome.Finding) *history.Limit {
			if i < 0 || !hasEnded(f) {
				return nil
			}
			return &limits[i]
		})
	}
}

func (r *review) changedVariables() bool {
	return r.mayShareState() && !r.IsControl && len(r.out.Findings()) > 0 && len(r.out.Memory.Variables) > 0
}

// packageVariables sets the findings aside that the user's package variables may explain, which each real process would have to itself.
// Where clients as processes cannot decide instead, only what has survived a kill is a cause: any other sharing is the test's own choice.
func (r *review) packageVariables() {
	out := r.out
	always, answered := r.ask(Question{Change: ResetAlways})
	if !answered {
		return
	}
	isSame := always.Outcome.Digest == out.Digest
	if isSame && out.Digest != "" && len(r.findings(always.shows)) == len(out.Findings()) {
		return
	}
	var atKills Answer
	if out.Memory.AtKill && !isSame {
		if atKills, answered = r.ask(Question{Change: ResetAtKills}); !answered {
			return
		}
	}
	names, mayBeSplit := strings.Join(out.Memory.Variables, ", "), r.HasSecondForm && !out.Memory.IsShared()
	l := history.Limit{
		Kind:   history.SharedState,
		Cause:  fmt.Sprintf("a restart in one process does not reset the package variable %s", names),
		Remedy: "keep that state in a value that the program's function creates, or reset it at the start of that function",
	}
	if mayBeSplit {
		l.Cause = fmt.Sprintf("all clients in one process share the package variable %s", names)
	}
	r.explainByLimit(func(f outcome.Finding) *history.Limit {
		if !mayBeSplit && (atKills.Outcome == nil || atKills.shows(f)) {
			return nil
		}
		return &l
	})
}
