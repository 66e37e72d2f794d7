package zootest

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// underDrawn runs a scenario with one fault, which a pattern of that name has drawn.
func underDrawn(t *testing.T, s *scenarios.Scenario, engine int, pattern, clause string) *outcome.Outcome {
	c, err := fault.Parse(clause)
	require.NoError(t, err)
	c.Pattern = pattern
	p := s.Draw(1)
	p.Faults, p.Duration, p.Engine = []fault.Clause{c}, p.Duration+c.At+c.For, engine
	out, _ := scenarios.Run(s, p, scenarios.Options{})
	return out
}

func warningsOf(out *outcome.Outcome) (kinds []string) {
	for _, w := range out.Warnings {
		kinds = append(kinds, string(w.Kind))
	}
	return kinds
}

func TestOnlyALongOrLateFaultLetsAProgramGiveUp(t *testing.T) {
	s := scenario("impatient", World{Clients: 1}.orDefault(), func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			for ; p.Running(); time.Sleep(time.Second) {
				if _, _, err := conn.Exists("/a"); err != nil {
					panic(err)
				}
			}
		})
	})
	for _, c := range []struct {
		engine          int
		pattern, clause string
		excused         bool
	}{
		{scenarios.Engine, "any", "at 3s for 5s cut client 1", false},
		{scenarios.Engine, "any", "at 15s for 5s cut client 1", true},
		{scenarios.Engine, "any", "at 3s for 80s kill servers", true},
		{scenarios.Engine, "", "at 3s for 80s kill servers", false},
		{10, "after-the-load", "at 15s for 5s cut client 1", true},
		{10, "long-cut", "at 3s for 30s cut client 1", true},
	} {
		out := underDrawn(t, s, c.engine, c.pattern, c.clause)
		require.Equal(t, c.excused, len(out.Findings()) == 0, c)
		require.Equal(t, c.excused, len(out.Warnings) == 1, c)
	}
	require.NoError(t, scenarios.Apply(s, settings.Resolved{Settings: settings.Settings{Expect: "guest-panic"}}))
	require.NotEmpty(t, underDrawn(t, s, scenarios.Engine, "any", "at 15s for 5s cut client 1").Findings(), "the test expects it")
	require.NotEmpty(t, underDrawn(t, s, scenarios.Engine, "long-cut", "at 3s for 30s cut client 1").Findings(), "after any fault")
}

// loadFor tries for a time to submit eight tasks. Then it ends, or stays idle.
func loadFor(patience time.Duration, ends bool) *scenarios.Scenario {
	s := scenario("load", World{Clients: 1}.orDefault(), func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			for n := 0; n < 8 && p.Elapsed() < patience; time.Sleep(time.Second) {
				if _, err := conn.Create(fmt.Sprint("/task", n), nil, 0, anybody); err == nil || errors.Is(err, zk.ErrNodeExists) {
					n++
				}
			}
			if !ends {
				<-p.Context().Done()
			}
		})
	})
	s.Properties = []properties.Property{{Kind: recorded.Eventually, Name: "eight tasks", Check: func(t *Tree) error {
		if n := len(t.Glob("/task*")); n != 8 {
			return fmt.Errorf("there are %d", n)
		}
		return nil
	}}}
	return s
}

func TestAFindingSaysWhichLongOutageItFollows(t *testing.T) {
	const outage = "at 3s for 80s kill servers"
	stays := underDrawn(t, loadFor(time.Minute, false), scenarios.Engine, "long-cut", outage)
	require.Equal(t, []string{"eventually"}, rulesBroken(stays))
	require.Contains(t, stays.Findings()[0].Detail, "an outage of 1m20s")

	ends := underDrawn(t, loadFor(time.Minute, true), scenarios.Engine, "long-cut", outage)
	require.Empty(t, rulesBroken(ends))
	require.Equal(t, []string{"gave-up"}, warningsOf(ends))

	mustSurvive := loadFor(time.Minute, true)
	mustSurvive.Settings.LongestOutage = 90 * time.Second
	require.Equal(t, []string{"eventually"}, rulesBroken(underDrawn(t, mustSurvive, scenarios.Engine, "long-cut", outage)))

	patient := underDrawn(t, loadFor(time.Hour, true), scenarios.Engine, "long-cut", outage)
	require.Empty(t, rulesBroken(patient))
	require.Empty(t, warningsOf(patient))
}
