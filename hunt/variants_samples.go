package hunt

import (
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/effort"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/reports"
)

// Shrinking is too costly for every failure of a signature. This file chooses those that are least like the known ones.

// variantSearch serves all signatures of a hunt, because one mistake can break several rules.
type variantSearch struct {
	runner    *lab.Runner // a variant that is cut short is not listed
	samples   map[findingKey][]sample
	described map[*outcome.Outcome]map[findingKey]traits // by the run of a sample
	stalls    map[*outcome.Outcome]bool                  // the runs whose stall a signature has taken
	tried     []traits                                   // of samples, before and after shrinking
	listed    []traits
}

func newVariantSearch(runner *lab.Runner) *variantSearch {
	return &variantSearch{
		runner: runner.Optional(), samples: map[findingKey][]sample{},
		described: map[*outcome.Outcome]map[findingKey]traits{}, stalls: map[*outcome.Outcome]bool{},
	}
}

// sample is a failure that may be a variant.
type sample struct {
	Found
	traits
}

// traits tell failures apart. Each is zero if it is unknown.
type traits struct {
	pattern string  // whose own run it is
	suspect suspect // needs a history
	place   place   // needs call sites
	state   string  // what a property says of the tree after a stall
}

// suspect is the kind of request that a report blames. It has a sign if it is the lead of a stall.
type suspect struct {
	sign    int
	request string
}

func traitsOf(out *outcome.Outcome, f outcome.Finding) (t traits) {
	report := reports.Finding{Outcome: out, Record: reports.Record{Finding: f}}
	t.suspect.sign, t.suspect.request = report.SuspectRequest()
	t.place = placeOf(Found{Outcome: out, Finding: f})
	if t.suspect.sign != 0 && f.Property != nil {
		t.state = f.Property.Message
	}
	return t
}

// beyond returns the traits that none of the known failures has.
func (t traits) beyond(known []traits) traits {
	for _, k := range known {
		t = traits{unless(t.pattern, k.pattern), unless(t.suspect, k.suspect), unless(t.place, k.place), unless(t.state, k.state)}
	}
	return t
}

func unless[T comparable](value, known T) (zero T) {
	if value == known {
		return zero
	}
	return value
}

// sample keeps a failure. Each pattern with runs of its own has a quota, so that frequent failures leave room for the others.
func (h *hunt) sample(f Found, pattern string) {
	if !h.KeepGoing || !h.mayHaveVariants(f) {
		return
	}
	key, room := keyOf(f.Finding), f.allowance().samples
	if pattern != "" {
		room = max(1, room/8)
	}
	for _, s := range h.variants.samples[key] {
		if s.pattern == pattern {
			room--
		}
	}
	if room > 0 {
		h.variants.samples[key] = append(h.variants.samples[key], sample{f, traits{pattern: pattern}})
	}
}

// take returns the samples of a signature with their traits. A stall that another signature has had counts again only if this one
// knows its state.
func (v *variantSearch) take(key findingKey) (all []sample) {
	samples := v.samples[key]
	delete(v.samples, key)
	for _, s := range samples {
		if len(samples) == 1 { // a single one is the finding itself
			break
		}
		v.describe(&s)
		isStall := s.suspect.sign != 0
		if !isStall || s.state != "" || !v.stalls[s.Outcome] {
			all = append(all, s)
		}
		v.stalls[s.Outcome] = v.stalls[s.Outcome] || isStall
	}
	return all
}

// replay runs the plan of a failure for its history. Call sites take a new process.
func (v *variantSearch) replay(f Found, withSites bool) (*outcome.Outcome, error) {
	t := f.of.Trial(trial.Variant, f.Plan, trial.History|f.of.Sites.If(withSites))
	t.Fresh = withSites
	return v.runner.Outcome(t)
}

// describe adds the traits that need a replay. One replay serves all signatures of a run.
func (v *variantSearch) describe(s *sample) {
	if v.described[s.Outcome] == nil {
		out, err := v.replay(s.Found, effort.Of(s.Outcome) <= s.allowance().workWithSites)
		if err != nil {
			return
		}
		v.described[s.Outcome] = map[findingKey]traits{}
		for _, f := range out.Findings() {
			v.described[s.Outcome][keyOf(f)] = traitsOf(out, f)
		}
	}
	t := v.described[s.Outcome][keyOf(s.Finding)]
	s.suspect, s.place, s.state = t.suspect, t.place, t.state
}

// mostNovel returns the sample that is likeliest to have another cause than the known failures, or -1. Among equals it prefers few faults.
func mostNovel(samples []sample, known []traits) int {
	best, most := -1, 0
	for i, s := range samples {
		n := s.novelty(samples, known)
		if n > most || n > 0 && n == most && len(s.Plan.Faults) < len(samples[best].Plan.Faults) {
			best, most = i, n
		}
	}
	return best
}

// novelty is 0 unless a failure points at something new. A mistake leaves the same lead again and again, and a harmless fault
// does not, so each sample with that lead counts. It counts double for each other respect in which the failure is new.
func (t traits) novelty(samples []sample, known []traits) (n int) {
	fresh := t.beyond(known)
	for _, s := range samples {
		if fresh.place != (place{}) && s.place == t.place || t.place == (place{}) && fresh.suspect != (suspect{}) && s.suspect == t.suspect {
			n++
		}
	}
	newSign := !slices.ContainsFunc(known, func(k traits) bool { return k.suspect.sign == t.suspect.sign })
	for _, isNew := range []bool{newSign, fresh.pattern != "", fresh.state != ""} {
		if isNew {
			n *= 2
		}
	}
	return n
}

// differs reports whether a failure is none of those shown. Any fault can leave a lead in a stall that has another cause, so
// a stall must also end in another state.
func (t traits) differs(shown []traits) bool {
	fresh := t.beyond(shown)
	return fresh.suspect != suspect{} && (t.suspect.sign == 0 || fresh.state != "")
}

// slides reports whether a candidate shows a variant that is listed already, in place of the one that is being shrunk.
func (s *shrinking) slides(out *outcome.Outcome, f outcome.Finding) bool {
	return len(s.unlike) > 0 && !traitsOf(out, f).differs(s.unlike)
}
