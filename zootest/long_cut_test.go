package zootest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

// retryingQueue has a consumer (client 1) and a producer. Each calls giveUp after 30 s of errors, and ends if that returns true.
func retryingQueue(giveUp func(*Process) bool) func(*Process) {
	consume := func(p *Process, conn *zk.Conn, _ int) error {
		items, _, err := conn.Children("/inbox")
		for _, item := range items {
			p.Processed("mail", item)
			conn.Delete("/inbox/"+item, -1)
		}
		return err
	}
	produce := func(p *Process, conn *zk.Conn, round int) error {
		item := fmt.Sprint("m", round)
		p.Enqueuing("mail", item)
		_, err := conn.Create("/inbox/"+item, nil, 0, anybody)
		if err == nil {
			p.Enqueued("mail", item)
		}
		return err
	}
	return func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			conn.Create("/inbox", nil, 0, anybody)
			step, worked := []func(*Process, *zk.Conn, int) error{consume, produce}[p.Index()-1], time.Now()
			for round := 0; p.Running(); round++ {
				if step(p, conn, round) == nil {
					worked = time.Now()
				} else if time.Since(worked) > 30*time.Second && giveUp(p) {
					return
				}
				time.Sleep(time.Second)
			}
		})
	}
}

func inLongCut(t *testing.T, giveUp func(*Process) bool) (out *outcome.Outcome, warned []string) {
	s := scenario("retries", World{Clients: 2}.orDefault(), retryingQueue(giveUp))
	s.Settings.AllChecks = true
	plans := secondPlans(s, "long-cut")
	require.Len(t, plans, 2, "a cut, and an outage of the servers")
	require.GreaterOrEqual(t, time.Duration(plans[0].Duration), time.Minute)
	out, _ = scenarios.Run(s, plans[0], scenarios.Options{History: true})
	for _, w := range out.Warnings {
		if w.Kind == "gave-up" {
			warned = append(warned, w.Rule)
		}
	}
	return out, warned
}

func TestAProgramMayGiveUpInALongOutage(t *testing.T) {
	idle := func(p *Process) bool { <-p.Context().Done(); return true }
	for name, c := range map[string]struct {
		giveUp        func(*Process) bool
		found, warned []string
	}{
		"it goes on": {giveUp: func(*Process) bool { return false }},
		"it backs off for as long again": {giveUp: func(*Process) bool {
			time.Sleep(3 * time.Minute)
			return false
		}},
		"the consumer stays alive": {giveUp: func(p *Process) bool { return p.Index() == 1 && idle(p) }, found: []string{"item-processed"}},
		"the consumer exits":       {giveUp: func(p *Process) bool { return p.Index() == 1 }, warned: []string{""}},
		"the producer panics": {giveUp: func(p *Process) bool {
			if p.Index() == 2 {
				panic("no connection")
			}
			return false
		}, warned: []string{string(history.GuestPanicked)}},
	} {
		t.Run(name, func(t *testing.T) {
			out, warned := inLongCut(t, c.giveUp)
			assert.Equal(t, c.found, rulesBroken(out))
			assert.Equal(t, c.warned, warned)
		})
	}
}

func TestTheCutUntilATakeoverSkipsAShortTurn(t *testing.T) {
	out := underIn(t, World{Clients: 2}, func(p *Process) {
		withSession(p, func(*zk.Conn) {
			for _, term := range []time.Duration{300 * time.Millisecond, 2 * time.Second} {
				time.Sleep(time.Duration(p.Index()-1) * 3 * time.Second)
				p.AcquiredAs("/jobs", 0, 0)
				time.Sleep(term)
				p.ReleasedAs("/jobs")
			}
		})
	}, "on staying 1 for 15s until takeover cut it")
	second := slices.IndexFunc(out.History.Ops, func(op history.Op) bool { return op.Kind == history.Release })
	cut := out.History.FaultSpans()[0]
	assert.Equal(t, []int{1}, cut.On.Hosts.Clients)
	assert.Equal(t, time.Second, cut.On.At.Sub(out.History.Ops[second].CallAt).Round(100*time.Millisecond), "a second into the long turn")
	assert.Less(t, cut.End().Sub(cut.On.At), 3*time.Second)
}

func TestEachFaultBeginsWithinItsRun(t *testing.T) {
	for _, w := range []World{{Duration: time.Second}, {Duration: time.Minute}, {Session: 40 * time.Second}} {
		s := scenario("any", w.orDefault(), func(*Process) {})
		plans := slices.Concat(secondPlans(s, "long-cut"), secondPlans(s, "long-races"))
		for seed := range uint64(fewSeeds) {
			plans = append(plans, s.Draw(seed+1))
		}
		for _, p := range plans {
			require.NoError(t, p.Validate())
		}
	}
}
