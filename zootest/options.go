package zootest

import (
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/printable"
	"github.com/zoobreak/zoobreak/internal/rng"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/card"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// Option changes what Hunt does, or how it judges.
type Option func(*hunt)

// Judge lets a checker of yours judge each run as well: one by rules of your own (checkers.New), or a model that
// says which answers are possible (linear.New). It sees what clients did and were told, and what the servers say of themselves.
// If it examines nothing in a hunt of 20 runs or more, the test fails.
func Judge(c checkers.Checker) Option {
	return func(h *hunt) {
		h.scenario.Checkers = append(h.scenario.Checkers, c)
		h.judges = append(h.judges, c.Name())
	}
}

// Faults adds faults of yours to those that are drawn: draw returns those of one run, which belong together, such as what fails with
// a rack. Each is counted, shrunk and saved as others are. All chance must come from r.
func Faults(draw func(r *rand.Rand) []fault.Clause) Option {
	return func(h *hunt) {
		h.scenario.AddStory(func(key rng.Key) []fault.Clause { return draw(chance(key.Of("faults of the caller"))) })
	}
}

// Kinds adds kinds of faults to those that are drawn, such as one of your own, which sim.Register has made.
func Kinds(kinds ...fault.Kind) Option {
	return func(h *hunt) {
		h.scenario.Faults.Kinds, h.kinds = slices.Concat(h.scenario.Faults.Kinds, kinds), append(h.kinds, kinds...)
	}
}

// Without leaves faults of these kinds out of the hunt. Use it for a fault that the program is not meant to survive, such as
// fault.Expire if it relies on a session lasting for its whole timeout. Saved plans keep their faults.
func Without(kinds ...fault.Kind) Option {
	return func(h *hunt) {
		h.t.Helper()
		for _, k := range kinds {
			if _, known := fault.Describe(k); !known {
				h.t.Fatalf("zootest: Without: no fault is called %q; see: zoobreak list faults", k)
			}
		}
		h.scenario.Without(kinds...)
	}
}

// Operations replaces what the clients of a scenario do: draw returns the operations of one of them, from 1, which its
// program understands. Each is saved, and taken away if a failure does not need it. All chance must come from r.
func Operations(draw func(r *rand.Rand, client int) []workloads.Op) Option {
	return func(h *hunt) {
		h.scenario.Ops = func(key rng.Key, client int) []workloads.Op { return draw(chance(key), client) }
	}
}

// chance is the same for the same key, always.
func chance(key rng.Key) *rand.Rand {
	return rand.New(rand.NewPCG(key.Of("high").Uint64(), key.Of("low").Uint64()))
}

// Seeds is how many seeds are hunted at most, where no flag says which: for tests of which there are many, or whose runs take long.
func Seeds(n int) Option { return func(h *hunt) { h.seeds = uint64(n) } }

// efforts is what to hunt.
func (h *hunt) efforts() effort {
	h.t.Helper()
	e := efforts(h.t)
	if h.seeds > 0 && chosen(h.t) == "" {
		e.seeds.Last = min(e.seeds.Last, h.seeds)
	}
	return e
}

// Accept counts findings of a rule, such as ME-belief, instead of failing the test with
// them, for a stated reason: that a client may believe in a lock that it has lost is true
// of every lease lock, and harmless where a fencing token is checked. How often it was needed is in the test's log, and
// if it never was, that too: then it hides what may come. In place of a rule there may be a signature, which accepts only
// that failure; its first parts, up to a "; ", which accept all finer ones; or the rule and one later part:
// "program-stuck: the handshake is not answered". What all tests of a package are to accept stands in
// testdata/zoobreak/accepted.json, with a last day if it has one: [{"rule": "ME-belief", "reason": "...", "until": "2027-01-31"}].
// To accept test-failed is to accept all assertions of the program: they have one signature.
func Accept(rule, reason string) Option {
	return func(h *hunt) { h.accepted = append(h.accepted, acceptance{rule, reason, new(int), false}) }
}

type acceptance struct {
	rule, reason string
	runs         *int // that broke the rule
	standing     bool // it is meant for all tests of the package, and may be for nothing in this one
}

func (a acceptance) seen(runs int) { *a.runs += runs }

func (h *hunt) rules() (rules []string) {
	for _, a := range h.accepted {
		rules = append(rules, a.rule)
	}
	return rules
}

// admitAcceptances finds slips. The rules of a checker of the caller's are not known, nor those of the other tests
// that a standing acceptance may be for.
func (h *hunt) admitAcceptances() {
	h.t.Helper()
	foreign := slices.ContainsFunc(h.scenario.Checkers, func(c checkers.Checker) bool { return !card.Judges(c.Name()) })
	for _, a := range h.accepted {
		rule, _, _ := strings.Cut(a.rule, ": ") // which a signature begins with
		if !foreign && !a.standing && !card.Claims(rule) && rule != string(history.TimeStuck) && rule != failedRule {
			h.t.Fatalf("zootest: Accept: there is no rule %q", a.rule)
		}
	}
}

// acceptances says how often each accepted rule was broken.
func (h *hunt) acceptances() string {
	var b strings.Builder
	for _, a := range h.accepted {
		if *a.runs > 0 {
			printable.Fprintf(&b, "\nAccepted: %s, broken in %d runs: %s", a.rule, *a.runs, a.reason)
			continue
		}
		if a.standing {
			printable.Fprintf(&b, "\nNot needed by this test: %s, which %s accepts. If no test needs it, take it out.", a.rule, campaign.AcceptedFile)
			continue
		}
		printable.Fprintf(&b, "\nAccepted for nothing: %s was never broken here. Take the acceptance out, or it hides what may come. (%s)", a.rule, a.reason)
		h.annotate("warning", "zootest: accepted for nothing", a.rule+" was never broken here")
	}
	return b.String()
}
