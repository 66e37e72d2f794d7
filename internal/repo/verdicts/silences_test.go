//go:build linux && (amd64 || arm64)

package verdicts

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var allWithRoutine = flag.Bool("routine", false, "give all programs routine work, and not only those with even numbers from 100")

const (
	// silentSeeds is how many seeds a misdeed of every run is hunted with.
	silentSeeds = 20
	// silentRuns is how many of their runs must have had the silence for a pass to be wrong.
	silentRuns = 10
)

// needsManyRuns is true of the silences that only some runs can show, and a puppet cannot tell which: those that look at
// habits, those in which a lock has had turns without any fault, and those in which a loop fails after it has worked.
func needsManyRuns(k Kind) bool { return k == FallsSilent || k == Starves || k == LoopEnds }

func TestSilencesInGo(t *testing.T) {
	slowtest.Rebuilds(t)
	f := inGo("B", allFaults)
	f.onlyRoutine = true
	const failsInAControlRun, relapsesLate, quitsWhilePeersStay, losesItsLastReply = 7400720, 7400603, 7200418, 7200050
	f.checkVariants(t, []int{102, 103, 117, 121, 125, failsInAControlRun, relapsesLate, quitsWhilePeersStay, losesItsLastReply}, 1)
}

// addRoutine gives a program the work that silences need, and the correct behavior that looks like them.
func addRoutine(t *rapid.T, p *program) {
	p.hasRoutine = true
	p.Work = pick(t, "routine work", p.Work, p.Work, Lock, Roster, Admitted)
	p.Chore = pick(t, "chore", NoChore, Attempted, Attempted, Undeclared)
	p.BacksOff, p.Refuses = pick(t, "backs off", false, true), pick(t, "refuses", false, false, true)
	if p.Work == Lock || p.Work == Roster || p.Work == Admitted {
		p.Clients = max(p.Clients, 2)
	}
	if p.Work == Admitted { // any property would keep the coordinator running
		p.Condition, p.Invariant, p.AcceptsInvariant, p.Chore = false, false, false, NoChore
	}
	p.Stays = pick(t, "stays", true, true, true, false) || p.Work == Admitted
	if !p.Stays {
		return
	}
	p.GivesUp = Never
	if p.Ending == Early || p.Ending == Killed {
		p.Ending = Closes
	}
}

func canFallSilent(s Script, k Kind) bool {
	switch k {
	case LoopEnds, NeverReturns:
		return s.Chore == Attempted
	case FallsSilent:
		return s.Chore == Undeclared
	case Starves:
		return s.Work == Lock
	case Ghost:
		return s.Work == Roster
	}
	return s.Work == Cache || s.Work == Roster || s.Work == Register // Quits needs a declaration that is left unchecked
}

// drawSilence returns nil if the program can have none. Its moment is early, because a run cannot judge what follows its last look.
func drawSilence(t *rapid.T, s Script, marks []string) []Misdeed {
	kinds := slices.DeleteFunc(slices.Clone(Silences), func(k Kind) bool { return !s.Stays || !canFallSilent(s, k) })
	if len(kinds) == 0 {
		return nil
	}
	kind, moments := pick(t, "silence", kinds...), []string{"start", "error"}
	switch kind {
	case FallsSilent:
		return []Misdeed{{kind, InEveryRun("error", 1)}}
	case Starves, LoopEnds:
		return []Misdeed{{kind, InEveryRun("start", 1)}}
	case NeverReturns:
		moments = []string{"start.1", "error.1"}
	case Quits:
		moments = []string{"error"}
	}
	marks = slices.DeleteFunc(slices.Clone(marks), func(mark string) bool {
		return !slices.ContainsFunc(moments, func(moment string) bool { return strings.HasPrefix(mark, moment+".") })
	})
	if len(marks) == 0 {
		return nil
	}
	return []Misdeed{{kind, pick(t, "mark", marks...)}}
}

// isCertain reports whether a misdeed has happened where a check must have seen it.
func (tr truth) isCertain(k Kind) bool {
	if needsManyRuns(k) {
		return len(slices.DeleteFunc(slices.Clone(tr), func(event string) bool { return event != k.Began() })) >= silentRuns && tr.has(k.Done())
	}
	return tr.has(k.Done())
}
