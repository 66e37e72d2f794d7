//go:build linux && (amd64 || arm64)

package verdicts

import (
	"slices"
	"strings"

	"pgregory.net/rapid"
)

const mostClients = 3

// program is a correct test.
type program struct {
	Script
	number     int  // from which it is drawn
	seed       int  // of its hunts
	moreSeeds  int  // that follow it
	hasRoutine bool // which can fall silent
}

// pick is uniform. The generators of rapid favor the first values, which would leave the last ones to few cases.
func pick[T any](t *rapid.T, label string, values ...T) T {
	n := 0
	for _, bit := range rapid.SliceOfN(rapid.Bool(), 12, 12).Draw(t, label) {
		n *= 2
		if bit {
			n++
		}
	}
	return values[n%len(values)]
}

func (f *frontEnd) drawProgram(number int) program {
	return rapid.Custom(func(t *rapid.T) program {
		// Most users run only the first 20 seeds. The first of each 32 owns the observing runs.
		block := 32 * rapid.IntRange(1, 1000).Draw(t, "block")
		seed := pick(t, "seed", 1+number%20, block+1, block+2+number%31)
		p := program{Script: f.drawScript(t), number: number, seed: seed}
		pick(t, "spare", 0, 1) // the tests name programs by their numbers, so no draw may move
		if *allWithRoutine || f.onlyRoutine || number >= 100 && number%2 == 0 {
			addRoutine(t, &p)
		}
		if hasNoSetting(number) {
			p.dropSettings()
		}
		p.SharesNothing = f.asProcesses || p.NoSetting && f.isPlainGo
		return p
	}).Example(number)
}

// firstNewProgram is above the numbers of all programs that the tests name, which keep their settings.
const firstNewProgram = 1_000_000_000

// hasNoSetting is true of half of the new programs, with and without routine work.
func hasNoSetting(number int) bool { return number >= firstNewProgram && number/2%2 == 0 }

// dropSettings also drops what rests on one: a puppet can count on staying only if no run has a quiet end.
func (p *program) dropSettings() {
	p.NoSetting, p.With, p.LongestOutage, p.Stays = true, nil, 0, false
	if p.Work == Admitted {
		p.Work = Register
	}
}

func (f *frontEnd) drawScript(t *rapid.T) Script {
	s := Script{
		Work:          pick(t, "work", f.works...),
		Ending:        pick(t, "ending", f.endings...),
		GivesUp:       pick(t, "gives up", Never, Never, Returns, Reports, Crashes),
		Session:       pick(t, "session", 1, 2, 3, 4, 4, 4, 6, 10, 40, rapid.IntRange(5, 39).Draw(t, "other session")),
		Rounds:        pick(t, "rounds", 6, 9, 14),
		Clients:       pick(t, "clients", f.clients...),
		Servers:       pick(t, "servers", f.servers...),
		LongestOutage: pick(t, "longest outage", 0, 0, 0, 0, 0, 20),
		Condition:     pick(t, "condition", false, true),
		Invariant:     pick(t, "invariant", false, true),
	}
	s.AcceptsInvariant = s.Invariant && pick(t, "accepts", false, false, true)
	for range pick(t, "opt-in faults", 0, 0, 1, 1, 2, 3) {
		if fault := pick(t, "fault", f.faults...); !s.Has(fault) {
			s.With = append(s.With, fault)
		}
	}
	if s.Work == Relay && s.Ending == Early && s.Has("data-loss") { // nobody would write the round of a client that has left
		s.Ending = Closes
	}
	return s
}

// rareMoments come only in the runs that have excuses. Few seeds have such a run, so they are preferred.
var rareMoments = []string{"in-outage", "after-outage", "recovered", "peer-left"}

// drawMisdeeds takes the marks that the correct program has reached, in order. A second misdeed follows closely, so it is
// mostly in the same run.
func (f *frontEnd) drawMisdeeds(p program, variant int, marks []string) []Misdeed {
	return rapid.Custom(func(t *rapid.T) []Misdeed {
		if p.hasRoutine && variant%3 != 1 {
			if silence := drawSilence(t, p.Script, marks); silence != nil {
				return silence
			}
		}
		kinds := slices.DeleteFunc(slices.Clone(f.kinds), func(k Kind) bool { return !canCommit(p.Script, k) })
		reached := slices.DeleteFunc(slices.Concat(Moments, rareMoments, rareMoments), func(moment string) bool { return len(rarest(marks, moment)) == 0 })
		first := Misdeed{pick(t, "kind", kinds...), pick(t, "mark", rarest(marks, pick(t, "moment", reached...))...)}
		if pick(t, "alone", true, true, false) {
			return []Misdeed{first}
		}
		kinds = slices.DeleteFunc(kinds, func(k Kind) bool { return k == first.Kind })
		next := marks[slices.Index(marks, first.Mark):]
		return []Misdeed{first, {pick(t, "second kind", kinds...), pick(t, "second mark", next[:min(len(next), 4)]...)}}
	}).Example(p.number<<8 + variant)
}

func canCommit(s Script, k Kind) bool {
	switch k {
	case Invariant:
		return s.Invariant
	case Condition:
		return s.Condition && s.Ending != Early && s.Ending != Killed
	case Hang:
		return s.Ending != Killed
	case TwoHolders: // a puppet cannot know whether the other holder still lives
		return s.Clients > 1 && !s.Has("kills") && !s.NoSetting
	}
	return true
}

// rarest returns those marks of a moment that the fewest runs have.
func rarest(marks []string, moment string) (all []string) {
	counts, least := map[string]int{}, len(marks)
	for _, mark := range marks {
		if strings.HasPrefix(mark, moment+".") {
			counts[mark]++
			all = append(all, mark)
		}
	}
	for _, mark := range all {
		least = min(least, counts[mark])
	}
	return slices.DeleteFunc(all, func(mark string) bool { return counts[mark] > least })
}
