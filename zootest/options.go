package zootest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// Option changes what a hunt runs or checks.
type Option func(*goTest)

// Judge adds a custom checker: one with its own rules (checkers.New), or a linearizability model (linear.New). It sees the
// clients' operations and the servers' events. If it examines nothing in a hunt of 20 runs or more, the test fails.
func Judge(c checkers.Checker) Option {
	return func(h *goTest) {
		h.scenario.Checkers = append(h.scenario.Checkers, c)
		h.judges = append(h.judges, c.Name())
	}
}

// AllChecks makes findings of the rules that not every system promises, such as that a release wakes only the next waiter.
func AllChecks() Option { return func(h *goTest) { h.settings.AllChecks = true } }

// Faults adds custom faults to each plan. Draw returns those of one run, which may be correlated, such as all hosts of a
// rack. They are counted, shrunk and saved like other faults. Draw must use only r for randomness.
func Faults(draw func(r *rand.Rand) []fault.Clause) Option {
	return func(h *goTest) {
		h.scenario.AddStory(func(key rng.Key) []fault.Clause { return draw(chance(key.Of("faults of the caller"))) })
	}
}

// Date sets what the wall clocks of guests show when a run begins, such as a day on which a certificate is valid. The default is
// 2026-01-01 UTC. It must be a constant, between the years 2000 and 2100. Saved plans keep their date.
func Date(date time.Time) Option { return func(h *goTest) { h.settings.Date = date } }

// Kinds adds kinds of faults to those that are drawn, such as a custom one from sim.Register.
func Kinds(kinds ...fault.Kind) Option {
	return func(h *goTest) {
		h.scenario.Faults.Kinds, h.kinds = slices.Concat(h.scenario.Faults.Kinds, kinds), append(h.kinds, kinds...)
	}
}

// Without leaves faults of these kinds out of the hunt. Use it for a fault that the program is not meant to survive, such as
// fault.Expire if it relies on a session lasting for its whole timeout. Saved plans keep their faults.
func Without(kinds ...fault.Kind) Option {
	return func(h *goTest) {
		h.t.Helper()
		for _, k := range kinds {
			if _, known := fault.Describe(k); !known {
				h.t.Fatalf("zootest: Without: no fault is called %q; see: zoobreak list faults", k)
			}
			h.settings.Without = append(slices.Clip(h.settings.Without), string(k))
		}
	}
}

// LongestOutage states the longest outage that the program must survive: no drawn fault lasts longer. Faults can still overlap
// or follow each other. Without it, a hunt has outages of up to three minutes. Saved plans and custom faults keep their lengths.
func LongestOutage(d time.Duration) Option {
	return func(h *goTest) {
		h.t.Helper()
		if d < time.Millisecond {
			h.t.Fatalf("zootest: LongestOutage is %v; it must be at least 1ms", d)
		}
		h.settings.LongestOutage = d
	}
}

// Operations replaces what the clients of a scenario do. Draw returns the operations of one client, numbered from 1. They
// are saved in the plan, and shrinking removes those that a failure does not need. Draw must use only r for randomness.
//
// The program of Hunt reads them with [Planned], and their names and arguments are its own. If none has a time, they are
// spread over the time in which faults happen.
func Operations(draw func(r *rand.Rand, client int) []workloads.Op) Option {
	return func(h *goTest) {
		h.scenario.Ops = func(key rng.Key, client int) []workloads.Op {
			return spread(draw(chance(key), client), key, h.scenario.Duration)
		}
	}
}

// chance is the same for the same key, always.
func chance(key rng.Key) *rand.Rand {
	return rand.New(rand.NewPCG(key.Of("high").Uint64(), key.Of("low").Uint64()))
}

// Seeds limits the number of seeds, unless a flag chooses them. Use it if there are many tests, or runs are slow.
func Seeds(n int) Option {
	return func(h *goTest) {
		h.settings.Seeds = ""
		if n != 0 {
			h.settings.Seeds = fmt.Sprint("1..", min(uint64(n), front().Seeds))
		}
	}
}

// Accept counts the findings that match a pattern instead of failing the test. For example, a client of any lease-based lock can
// believe in a lock that it has lost, which is harmless if a fencing token is checked: "ME-belief [limitation]" accepts only that.
// A rule without a class also accepts its bugs, with a warning. The test's log says in how many runs the acceptance was used, and
// warns if it never was, except for a limitation.
//
// Instead of a rule, the pattern may be a signature; its first parts, up to a "; ", which match all finer ones; or the rule
// and one later part, as in "program-stuck: the handshake is not answered". All assertions of a program share one signature,
// so test-failed accepts them all.
//
// The kind of a warning, such as "slow-failover", accepts that warning, and "kind: subject" only one case of it.
//
// Acceptances for a whole package go into testdata/zoobreak/accepted.json, with an optional expiry date: [{"rule":
// "ME-belief [limitation]", "reason": "...", "until": "2027-01-31"}].
func Accept(rule, reason string) Option {
	return func(h *goTest) {
		h.accepted = append(h.accepted, regression.Acceptance{Rule: rule, Reason: reason})
	}
}

// admitAcceptances refuses an option Accept that names no rule. The rules of a custom checker are not known.
func (h *goTest) admitAcceptances() {
	h.t.Helper()
	foreign := slices.ContainsFunc(h.scenario.Checkers, func(c checkers.Checker) bool { return !card.Judges(c.Name()) })
	for _, a := range h.accepted {
		rule := verdict.Pattern(a.Rule).Rule()
		if _, isDefect := defects.Find(a.Rule); isDefect || slices.Contains(h.settings.Accept, a.Rule) || h.mayNameProperty(rule) {
			continue
		}
		if !foreign && !card.Claims(rule) && correct.Title(rule) == "" {
			h.t.Fatalf("zootest: Accept: there is no rule %q", a.Rule)
		}
	}
}
