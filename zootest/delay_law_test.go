package zootest

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// runsWithDelays runs the plans of some seeds that delay requests, without their other faults.
func runsWithDelays(s *scenarios.Scenario, seeds uint64) (all []*outcome.Outcome) {
	for seed := uint64(1); seed <= seeds; seed++ {
		for _, p := range []*scenarios.Plan{s.Draw(seed), scenarios.DrawAlone(s, seed, "quiet-end"), scenarios.DrawAlone(s, seed, "long-races")} {
			if p == nil {
				continue
			}
			p.Faults = slices.DeleteFunc(p.Faults, func(c fault.Clause) bool { return c.Kind != fault.Hold && c.Kind != fault.QuietEnd })
			if len(p.Faults) > 0 {
				out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
				all = append(all, out)
			}
		}
	}
	return all
}

// On a real network, a client gives up its connection after two thirds of a session without a reply.
func TestNoRequestWaitsLongerThanAHealthyConnectionAllows(t *testing.T) {
	const session = 4 * time.Second
	for name, program := range map[string]func(*Process){"endless": inbox(true), "ends": deadlineInbox(true, 12), "slow": pacedInbox(true, 5, 2500*time.Millisecond)} {
		var longest time.Duration
		for _, out := range runsWithDelays(scenario(name, World{Clients: 2}.orDefault(), program), fewSeeds) {
			assert.Empty(t, rulesBroken(out), "%s, seed %s", name, out.Seed)
			handshakes := 0
			for _, op := range out.History.Ops {
				if op.Kind != history.Wire || op.Client <= 0 {
					continue
				}
				if op.Name == history.Handshake {
					handshakes++
				}
				waited := op.ReturnAt.Sub(op.CallAt)
				require.LessOrEqual(t, waited, session/2, "%s, seed %s: %s", name, out.Seed, op.Name)
				longest = max(longest, waited)
			}
			assert.Equal(t, 2, handshakes, "%s, seed %s: a delay costs no connection", name, out.Seed)
		}
		assert.Greater(t, longest, session/3, name)
	}
}

func TestTheLastWriteOfALoadIsMissedAtAnyPace(t *testing.T) {
	for _, pause := range []time.Duration{300 * time.Millisecond, time.Second, 2500 * time.Millisecond} {
		for _, items := range []int{9, 10} {
			s := scenario("paced", World{Clients: 2}.orDefault(), pacedInbox(false, items, pause))
			missed := func(out *outcome.Outcome) bool { return slices.Contains(rulesBroken(out), "within") }
			runs := runsWithDelays(s, fewSeeds)
			assert.True(t, slices.ContainsFunc(runs, missed), "%d items, %s apart", items, pause)
		}
	}
}

// fewSeeds is for the tests that make their runs without a hunt.
const fewSeeds = 20
