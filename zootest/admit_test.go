package zootest

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// drawer draws the values that users give to worlds: mostly usual ones, and some at or beyond the limits.
type drawer struct{ *rand.Rand }

func oneOf[T any](d drawer, values ...T) T { return values[d.IntN(len(values))] }

func (d drawer) sometimes() bool { return d.IntN(3) == 0 }

func (d drawer) count() int {
	if d.IntN(12) == 0 {
		return oneOf(d, -1, 0, 7, 30, 300)
	}
	return oneOf(d, 1, 1, 2, 3, 4, 5)
}

func (d drawer) span(usual ...time.Duration) time.Duration {
	if d.IntN(6) == 0 {
		return oneOf(d, -time.Second, time.Nanosecond, time.Millisecond, 50*time.Millisecond, 400*time.Millisecond)
	}
	return oneOf(d, append(usual, 0, 0)...)
}

func idles(p *Process) { <-p.Context().Done() }

func (d drawer) program() func(*Process) { return oneOf(d, idles, idles, func(*Process) {}) }

func (d drawer) world() (*scenarios.Scenario, string, error) {
	w := World{
		Servers: d.count(), Clients: d.count(), Session: d.span(time.Second, 30*time.Second), Duration: d.span(time.Second, 40*time.Second),
		Settle: d.span(time.Second, 20*time.Second), Moves: d.sometimes(), DataLoss: d.sometimes(), Pauses: d.sometimes(), Kills: d.sometimes(), Clocks: d.sometimes(),
	}
	if err := w.check(); err != nil {
		return nil, "", err
	}
	return scenario("world", w.orDefault(), d.program()), fmt.Sprintf("%+v", w), nil
}

func (d drawer) cluster() (*scenarios.Scenario, string, error) {
	c := Cluster{
		Timeout: d.span(200*time.Millisecond, 5*time.Second), Duration: d.span(time.Second, 40*time.Second), Settle: d.span(time.Second, time.Minute),
		ServerClocks: d.sometimes(), ClientPauses: d.sometimes(), ClientKills: d.sometimes(), ClientClocks: d.sometimes(), DiskErrors: d.sometimes(),
	}
	for _, name := range []string{"store", "cache"}[:oneOf(d, 0, 1, 1, 1, 1, 2, 2)] {
		c.Servers = append(c.Servers, Role{Name: name, Count: d.count(), Disk: guest.Exact && d.sometimes(), Run: idles})
	}
	for _, name := range []string{"reader", "writer"}[:d.IntN(3)] {
		c.Clients = append(c.Clients, Role{Name: name, Count: d.count(), Disk: guest.Exact && d.sometimes(), Run: d.program()})
	}
	if !d.sometimes() {
		c.Probe = func(*Process) error { return nil }
	}
	if err := c.check(); err != nil {
		return nil, "", err
	}
	s := c.Scenario()
	return s, fmt.Sprintf("a cluster of %d servers and %d clients, Timeout %v, Duration %v, Settle %v", s.Servers, s.Clients, c.Timeout, c.Duration, c.Settle), nil
}

func (d drawer) applyOptions(t *testing.T, s *scenarios.Scenario) {
	h := &goTest{t: t, scenario: s}
	for _, o := range []Option{Without(fault.Kill, fault.Cut, fault.Isolate), Without(fault.Expire), Kinds(fault.SlowLink, fault.Reset), FailOnKnownDefects()} {
		if d.sometimes() {
			o(h)
		}
	}
	if s.Service == nil && d.sometimes() {
		oneOf(d, Writes("/a/b"), WritesChildren("/c"))(h)
	}
}

// Idle programs have no bugs. So each world must be refused at once, or every plan of every strategy must run without a finding.
func TestEveryWorldRunsOrIsRefusedInOneSentence(t *testing.T) {
	slowtest.Mark(t)
	for seed := range slowtest.Size[uint64](60, 1000) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			d := drawer{rand.New(rand.NewPCG(seed, 0))}
			s, described, err := oneOf(d, d.world, d.cluster)()
			if err == nil {
				scenarios.LeaveOutControl(s)
				d.applyOptions(t, s)
				err = admitFirstPlan(s)
			}
			if err != nil {
				require.NotContains(t, err.Error(), "\n")
				t.Log("refused:", err, described)
				return
			}
			name := oneOf(d, search.Names()...)
			strategy, err := search.New(name, []*scenarios.Scenario{s}, seed)
			require.NoError(t, err)
			for n := range uint64(40) {
				try := strategy.Next(n)
				require.NoError(t, s.Admit(try.Plan), "%s, plan %d of %s", described, n, name)
				if n == seed%40 {
					out, _ := scenarios.Run(s, try.Plan, scenarios.Options{CrossCheck: 1})
					require.Empty(t, out.Findings(), "%s, plan %d of %s", described, n, name)
					require.NotEqual(t, outcome.Unknown, out.Verdict, "%s: %s", described, out.Reason)
				}
				strategy.Learn(try, search.Seen{Events: 1000})
			}
		})
	}
}

func TestServersWithoutClientsHavePlans(t *testing.T) {
	for _, servers := range []int{1, 3} {
		for _, probe := range []func(*Process) error{nil, func(*Process) error { return nil }} {
			s := Cluster{Servers: []Role{{Name: "store", Count: servers, Run: idles}}, Probe: probe}.Scenario()
			for seed := range uint64(200) {
				require.NoError(t, s.Admit(s.Draw(seed)))
			}
		}
	}
}
