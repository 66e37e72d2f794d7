package zootest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/histories/properties"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/scenarios"
)

// reporter makes a report in each of twelve seconds. Each has an ephemeral node and a result, and repairs what earlier ones lack.
type reporter struct {
	retriesLast bool          // it repeats the last report until that has succeeded
	rejoins     bool          // it also restores its node while it is idle
	leavesAfter time.Duration // of being idle; 0 for never
}

const lastReport = 12

func (r reporter) run(p *Process) {
	withSession(p, func(conn *zk.Conn) {
		join := func() { conn.Create("/member", nil, zk.FlagEphemeral, anybody) }
		report := func(n int) error {
			join()
			conn.Create("/result", nil, 0, anybody)
			_, err := conn.Set("/result", fmt.Append(nil, n), -1)
			return err
		}
		for n := 1; n <= lastReport; n++ {
			time.Sleep(time.Second)
			for report(n) != nil && n == lastReport && r.retriesLast && p.Running() {
				time.Sleep(time.Second)
			}
		}
		for idle := time.Now(); p.Running() && (r.leavesAfter == 0 || time.Since(idle) < r.leavesAfter); {
			time.Sleep(time.Second)
			if r.rejoins {
				join()
			}
		}
	})
}

// failingLateRuns returns the patterns whose runs fail in a short hunt, and how many late runs that has.
func failingLateRuns(r reporter) (failing []string, runs int) {
	s := scenario("late", World{Clients: 1}.orDefault(), r.run)
	private.Of(s).Properties = []properties.Property{{Kind: recorded.Eventually, Name: "reported", Check: func(t *Tree) error {
		if !t.Get("/member").Exists() || t.Get("/result").Data() != fmt.Sprint(lastReport) {
			return errors.New("the member or its last report is missing")
		}
		return nil
	}}}
	for root := range uint64(shortSeeds) {
		seed := scenarios.Seed{Root: root + 1}
		calm := private.Of(s).CalmPlan(s, seed)
		if calm == nil {
			continue
		}
		out, _ := scenarios.Run(s, calm, scenarios.Options{History: true})
		for _, p := range private.Of(s).LatePlans(s, seed, calm, out.History) {
			runs++
			late, _ := scenarios.Run(s, p, scenarios.Options{})
			if len(late.Findings()) > 0 {
				failing = append(failing, p.Faults[0].Pattern)
			}
		}
	}
	slices.Sort(failing)
	return slices.Compact(failing), runs
}

func TestLateRunsReachTheEndOfALoad(t *testing.T) {
	for want, program := range map[string]reporter{
		"":                                    {retriesLast: true, rejoins: true},
		"lost-last-writes":                    {rejoins: true},
		"after-the-load expiry-in-last-round": {retriesLast: true},
	} {
		failing, runs := failingLateRuns(program)
		require.Equal(t, 3*shortSeeds/5, runs)
		require.Equal(t, want, strings.Join(failing, " "))
	}
}

func TestAProgramThatLeavesAfterTheUsualFaultsGetsNoLateRuns(t *testing.T) {
	_, runs := failingLateRuns(reporter{retriesLast: true, rejoins: true, leavesAfter: 3 * time.Second})
	require.Zero(t, runs)
}
