package zootest

import (
	"fmt"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// secondPlans returns the plans of a pattern's own runs in the first 20 seeds, as they are drawn without an observation.
func secondPlans(s *scenarios.Scenario, pattern string) (all []*scenarios.Plan) {
	for seed := range uint64(fewSeeds) {
		if p := scenarios.DrawAlone(s, seed+1, pattern); p != nil {
			all = append(all, p)
		}
	}
	return all
}

// takeTickets has each client take one number, 1.5 s after the previous client.
func takeTickets(versioned bool, tickets *[]int) func(*Process) {
	return func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			conn.Create("/ticket", []byte("0"), 0, anybody)
			time.Sleep(time.Duration(p.Index()) * 1500 * time.Millisecond)
			data, stat, _ := conn.Get("/ticket")
			last, _ := strconv.Atoi(string(data))
			if !versioned {
				stat.Version = -1
			}
			if _, err := conn.Set("/ticket", fmt.Append(nil, last+1), stat.Version); err == nil {
				*tickets = append(*tickets, last+1)
			}
		})
	}
}

func TestARaceWithAWindowOfSecondsIsRun(t *testing.T) {
	for _, versioned := range []bool{false, true} {
		var tickets []int
		s := scenario("tickets", World{}.orDefault(), takeTickets(versioned, &tickets))
		lost, held := 0, 0
		for _, p := range secondPlans(s, "long-races") {
			tickets = nil
			out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
			require.NotEmpty(t, tickets)
			for _, span := range out.History.FaultSpans() {
				if span.On.Fault.Is(string(fault.Hold)) {
					held++
				}
			}
			if slices.Max(tickets) < len(tickets) {
				lost++
			}
		}
		assert.Equal(t, versioned, lost == 0)
		assert.Equal(t, versioned, held == 0, "a write that checks its version is not worth the time")
	}
}

func TestAHoldUntilIdleLetsARivalFinishItsRound(t *testing.T) {
	lastWriter := func(clause string) (last int) {
		out := underIn(t, twoRivals, func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				conn.Create("/owner", nil, 0, anybody)
				conn.Create("/result", nil, 0, anybody)
				if p.Index() == 1 {
					conn.Get("/owner")
				} else {
					time.Sleep(300 * time.Millisecond)
					conn.Set("/owner", nil, 0)
					time.Sleep(200 * time.Millisecond)
				}
				conn.Set("/result", nil, -1)
				last = p.Index()
			})
		}, clause)
		assert.Equal(t, "/owner", firstRace(out).Rival.Path)
		assert.Equal(t, outcome.Pass, out.Verdict)
		return last
	}
	assert.Equal(t, 2, lastWriter("on racing [unguarded:setData:/result] of client 1 1 for 1.5s hold it"))
	assert.Equal(t, 1, lastWriter("on racing [unguarded:setData:/result] of client 1 1 for 1.5s until idle hold it"))
}

func TestAFaultKeepsItsLimitsWhenItWaitsOrIsScaled(t *testing.T) {
	s := scenario("limits", World{Clients: 1, Session: time.Second}.orDefault(), func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			sleepUntil(p, 4*time.Second)
			conn.Create("/late", nil, 0, anybody)
		})
	})
	spans := func(clause string) []history.FaultSpan {
		c, err := fault.Parse(clause)
		require.NoError(t, err)
		p := s.Draw(1)
		p.Faults = []fault.Clause{c}
		out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
		return out.History.FaultSpans()
	}
	for _, form := range []string{"on request [create:/late] 1 before %s reset it", "on racing 1 before %s for 100ms hold it"} {
		assert.Empty(t, spans(fmt.Sprintf(form, "2s")), form)
		assert.Len(t, spans(fmt.Sprintf(form, "6s")), 1, form)
	}
	lasts := func(clause string) time.Duration {
		cut := spans(clause)[0]
		return cut.End().Sub(cut.On.At)
	}
	assert.Equal(t, 2*time.Second, lasts("at 3s for 500ms scaled cut client 1"))
	assert.Equal(t, time.Second, lasts("at 3s for 500ms scaled at-most 1s cut client 1"))
}
