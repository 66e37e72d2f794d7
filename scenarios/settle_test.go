package scenarios_test

import (
	"runtime"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

func dialZK(p *guest.Process) (*zk.Conn, <-chan zk.Event) {
	conn, events, _ := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p), zk.WithMaxBufferSize(1<<16))
	return conn, events
}

// runGuest runs one client, whose session expires if there is a writer, and returns the signatures of the findings. The saved history must give the same.
func runGuest(t *testing.T, checks scenarios.GuestChecks, program func(*guest.Process, *zk.Conn)) (signatures []string, out *outcome.Outcome) {
	t.Helper()
	s := scenarios.Guests("guest", 3, 1, 4*time.Second, 10*time.Second, func(p *guest.Process, _ []workloads.Op) {
		conn, _ := dialZK(p)
		defer conn.Close()
		program(p, conn)
	})
	s.GuestChecks = checks
	plan := s.Draw(1)
	if plan.Faults = nil; len(checks.Writes) > 0 {
		plan.Faults = []fault.Clause{{Kind: fault.Isolate, Who: fault.Client(1), At: clock.Span(2 * time.Second), For: clock.Span(7900 * time.Millisecond)}}
	}
	out, _ = scenarios.Run(s, plan, scenarios.Options{History: true, CrossCheck: 1})
	require.Equal(t, out.Findings(), scenarios.Recheck(s, plan, out).Findings())
	require.Contains(t, []outcome.Verdict{outcome.Pass, outcome.Fail}, out.Verdict, out.Reason)
	for _, f := range out.Findings() {
		signatures = append(signatures, f.Signature)
	}
	return signatures, out
}

// follow calls read again after each event of the watch that it sets, for as long as goOn says so.
func follow(p *guest.Process, read func() (<-chan zk.Event, error), goOn func(zk.Event) bool) {
	for p.Running() {
		events, err := read()
		if err != nil {
			time.Sleep(100 * time.Millisecond)
			continue
		}
		select {
		case e := <-events:
			if !goOn(e) {
				<-p.Context().Done()
			}
		case <-p.Context().Done():
		}
	}
}

func always(zk.Event) bool        { return true }
func untilExpiry(e zk.Event) bool { return e.Type != zk.EventNotWatching }

func TestDeclarationsAreCheckedAgainstTheServers(t *testing.T) {
	acl := zk.WorldACL(zk.PermAll)
	for signature, read := range map[string]func(*guest.Process, *zk.Conn) (<-chan zk.Event, error){
		"view-converges: stale data": func(p *guest.Process, conn *zk.Conn) (<-chan zk.Event, error) {
			data, _, events, err := conn.GetW("/app/config")
			if err == nil {
				p.View("/app/config", data)
			}
			return events, err
		},
		"view-converges: stale children": func(p *guest.Process, conn *zk.Conn) (<-chan zk.Event, error) {
			names, _, events, err := conn.ChildrenW("/members")
			if err == nil {
				p.ViewChildren("/members", names)
			}
			return events, err
		},
		"registered-once: not registered": func(p *guest.Process, conn *zk.Conn) (<-chan zk.Event, error) {
			p.Registered("/app/me")
			conn.Create("/app/me", nil, zk.FlagEphemeral, acl)
			_, _, events, err := conn.GetW("/app/me")
			return events, err
		},
		"leader-notified: its node is gone": func(p *guest.Process, conn *zk.Conn) (<-chan zk.Event, error) {
			p.NotLeading("/leader")
			if _, err := conn.Create("/leader", nil, zk.FlagEphemeral, acl); err == nil {
				p.Leading("/leader")
			}
			_, _, events, err := conn.GetW("/leader")
			return events, err
		},
	} {
		checks := scenarios.GuestChecks{Converge: 16 * time.Second, Writes: []scenarios.Write{{Path: "/app/config"}, {Path: "/members", Children: true}}}
		run := func(goOn func(zk.Event) bool) []string {
			found, out := runGuest(t, checks, func(p *guest.Process, conn *zk.Conn) {
				follow(p, func() (<-chan zk.Event, error) { return read(p, conn) }, goOn)
			})
			require.True(t, slices.ContainsFunc(out.History.Facts, func(f history.Fact) bool { return f.Kind == history.SessionExpired }))
			// Both forms of the leader ignore the disconnect. They differ in what they do once they learn of the expiry.
			return slices.DeleteFunc(found, func(s string) bool { return s == "leader-notified: it is partitioned" })
		}
		require.Empty(t, run(always), signature)
		found := run(untilExpiry)
		require.Len(t, found, 1, signature)
		require.True(t, outcome.Matches(signature, "", found[0]), found[0])
	}
}

func TestLeaksAreFoundAndTimersAreNot(t *testing.T) {
	starts := func(wait func()) []string {
		found, _ := runGuest(t, scenarios.GuestChecks{}, func(p *guest.Process, conn *zk.Conn) {
			for conn.Exists("/"); p.Running(); time.Sleep(200 * time.Millisecond) {
				go wait()
			}
		})
		return found
	}
	require.Equal(t, []string{"goroutine-leak: piles up in scenarios_test.waitForEver"}, starts(waitForEver))
	require.Empty(t, starts(func() { <-time.After(time.Minute) }))

	found, _ := runGuest(t, scenarios.GuestChecks{}, func(p *guest.Process, _ *zk.Conn) {
		for ; p.Running(); time.Sleep(400 * time.Millisecond) {
			dialZK(p)
		}
	})
	require.Contains(t, found, "connection-leak: dialed in zk.(*Conn).connect")
}

func waitForEver() { <-make(chan bool) }

func TestAHangNamesTheGoroutineThatItWaitsFor(t *testing.T) {
	found, out := runGuest(t, scenarios.GuestChecks{Patience: 8 * time.Second}, func(p *guest.Process, conn *zk.Conn) {
		<-p.Context().Done()
		time.Sleep(3 * time.Second)
		first, second := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll)), zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
		first.Lock()
		done := make(chan error)
		go func() { done <- second.Lock() }()
		<-done
	})
	require.Len(t, found, 1)
	require.True(t, outcome.Matches("program-stuck: for a goroutine in zk.(*Lock).LockWithData", "program-stuck", found[0]), found[0])
	require.Contains(t, out.Findings()[0].Message, "which client A owns and has not deleted it")
}

func retryAtOnce(p *guest.Process) {
	for {
		p.Printf("again")
	}
}

func TestABusyLoopIsABugWithAHistory(t *testing.T) {
	found, out := runGuest(t, scenarios.GuestChecks{}, func(p *guest.Process, conn *zk.Conn) {
		conn.Exists("/")
		retryAtOnce(p)
	})
	require.Equal(t, []string{"busy-loop: in scenarios_test.retryAtOnce"}, found)
	require.Equal(t, outcome.Bug, out.Findings()[0].Class)
	require.Equal(t, history.Spinning, out.History.Facts[len(out.History.Facts)-1].Kind)
}

func TestASpinWaitLeavesTheRunUndecided(t *testing.T) {
	var over atomic.Bool
	defer over.Store(true)
	s := scenarios.Cluster(echoService(), time.Second, time.Second, scenarios.Role{Name: "waiter", Count: 1, Run: func(*guest.Process) {
		var answered atomic.Bool
		time.AfterFunc(time.Millisecond, func() { answered.Store(true) })
		for !answered.Load() && !over.Load() {
			runtime.Gosched()
		}
	}}).WithoutFaults()
	out, _ := scenarios.Run(s, s.Draw(1), scenarios.Options{Guest: guest.Options{Patience: 300 * time.Millisecond}})
	require.Empty(t, out.Findings())
	require.Equal(t, outcome.Unknown, out.Verdict)
	require.ErrorContains(t, out.EndedBy, "settle_test.go")
}
