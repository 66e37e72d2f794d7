package scenarios_test

import (
	"bufio"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
)

func TestAResetHitsEachStepOfACallInAnyProtocol(t *testing.T) {
	type calls struct{ served, answered int }
	for on, want := range map[string]map[calls]bool{ // what is in flight may still arrive
		fault.OnRequest:  {{2, 2}: true, {3, 2}: true},
		fault.OnReplying: {{3, 2}: true, {3, 3}: true},
		fault.OnReply:    {{3, 3}: true},
	} {
		served, answered := 0, 0
		serve := func(p *guest.Process) {
			l, _ := p.Listen("tcp", ":7000")
			defer l.Close()
			if c, err := l.Accept(); err == nil {
				defer c.Close()
				for lines := bufio.NewScanner(c); lines.Scan(); served++ {
					fmt.Fprintln(c, "ok")
				}
			}
			<-p.Context().Done()
		}
		call := func(p *guest.Process) {
			c, _ := p.Dial("tcp", "store1:7000", time.Second)
			defer c.Close()
			for lines := bufio.NewScanner(c); p.Running(); answered++ {
				if fmt.Fprintln(c, "hello"); !lines.Scan() {
					return
				}
			}
		}
		service := &scenarios.Service{Name: "store", Roles: []scenarios.Role{{Name: "store", Count: 1, Run: serve}}}
		s := scenarios.Cluster(service, time.Second, time.Second, scenarios.Role{Name: "caller", Count: 1, Run: call})
		got := map[calls]bool{}
		for seed := range uint64(12) {
			p := s.WithoutFaults().Draw(seed)
			p.Mixed, p.Faults = 0, []fault.Clause{{Kind: fault.Reset, Who: fault.Client(1), On: on, Nth: 3}}
			served, answered = 0, 0
			scenarios.Run(s, p, scenarios.Options{})
			got[calls{served, answered}] = true
		}
		require.Equal(t, want, got, on)
	}
}

func TestALongOutageLengthensThePlanUnlessItIsLeftOut(t *testing.T) {
	s, without := echoCluster(echoService()), echoCluster(echoService())
	without.Without(fault.Cut, fault.Isolate, fault.Pause, fault.Kill, fault.Reset)
	long := 0
	for seed := range uint64(100) {
		p := s.Draw(seed)
		require.NoError(t, s.Admit(p))
		usual := clock.Span(s.Duration)
		for _, c := range p.Faults {
			if c.Pattern == "deposed-leader" {
				usual = max(usual, c.At+c.For)
			}
		}
		if extra := p.Duration - usual; extra > 0 {
			long++
			require.True(t, slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return c.For == extra && c.At+c.For < p.Duration }))
		}
		p = without.Draw(seed)
		require.Equal(t, clock.Span(s.Duration), p.Duration)
		require.False(t, slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return c.Kind == fault.Reset }))
	}
	require.InDelta(t, 15, long, 12)
}

func TestAProgramMayBackOffForAsLongAsAnOutageLasted(t *testing.T) {
	service := echoService()
	service.GuestProbe = func(p *guest.Process) error {
		if p.Elapsed() < time.Minute {
			return fmt.Errorf("still backing off at %v", p.Elapsed())
		}
		return askEcho(p)
	}
	s := echoCluster(service)
	for outage, want := range map[time.Duration]outcome.Verdict{30 * time.Second: outcome.Pass, time.Second: outcome.Fail} {
		p := s.Draw(1)
		p.Duration = clock.Span(34 * time.Second)
		p.Faults = []fault.Clause{{Kind: fault.Isolate, Who: fault.Server(1), At: clock.Span(time.Second), For: clock.Span(outage)}}
		out, _ := scenarios.Run(s, p, scenarios.Options{})
		require.Equal(t, want, out.Verdict, outage)
	}
}

func TestFaultsNameTheOnlyServer(t *testing.T) {
	service := echoService()
	service.Roles[0].Count = 1
	s := echoCluster(service)
	for seed := range uint64(100) {
		p := s.Draw(seed)
		require.NoError(t, s.Admit(p))
		for _, c := range p.Faults {
			require.NotRegexp(t, "leader|follower|minority|majority", c.String())
		}
	}
}
