//go:build zoobreak_exact && linux && (amd64 || arm64)

package exact_test

import (
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/shrink"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// oneServer is a world of one server with a disk, and a client that does nothing.
func oneServer(run func(p *guest.Process)) *scenarios.Scenario {
	service := &scenarios.Service{Name: "one", Roles: []scenarios.Role{{Name: "one", Count: 1, Run: run, Disk: true}}}
	s := scenarios.Cluster(service, time.Second, 3*time.Second, scenarios.Role{Name: "idle", Count: 1, Run: func(*guest.Process) {}})
	s.Settle = 2 * time.Second
	return s
}

// runUnder runs the scenario under exactly these faults, each of which must fire.
func runUnder(t *testing.T, s *scenarios.Scenario, clauses ...string) *outcome.Outcome {
	t.Helper()
	p := s.Draw(1)
	p.Faults = nil
	for _, text := range clauses {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		p.Faults = append(p.Faults, c)
	}
	require.NoError(t, s.Admit(p))
	out, clean := scenarios.Run(s, p, scenarios.Options{History: true})
	require.True(t, clean, "%+v", out.Checks)
	for _, f := range out.Faults {
		require.Positive(t, f.Mattered, f.Clause)
	}
	return out
}

func linesAfter(out *outcome.Outcome, prefix string) (lines []string) {
	for _, op := range out.History.Ops {
		if rest, ok := strings.CutPrefix(op.Name, prefix); ok && op.Kind == history.Note {
			lines = append(lines, rest)
		}
	}
	return lines
}

// rewrite replaces a file in place, which a kill can interrupt, and logs what it finds at each start.
func rewrite(p *guest.Process) {
	b, _ := os.ReadFile(p.Dir() + "/state")
	p.Printf("found %q", b)
	for n := 0; p.Running(); n++ {
		os.WriteFile(p.Dir()+"/state", fmt.Append(nil, "v", n), 0o600)
		time.Sleep(300 * time.Millisecond)
	}
}

func TestAKillAtEachDiskCall(t *testing.T) {
	for nth, want := range []string{`"v3"`, `""`, `"v4"`} {
		out := runUnder(t, oneServer(rewrite), fmt.Sprintf("at 1s on diskcall %d for 100ms kill server 1", nth+1))
		require.Equal(t, []string{`""`, want}, linesAfter(out, "found "))
		require.Regexp(t, `^diskcall in exact_test.rewrite \(crashpoints_test.go:\d+\)$`, linesAfter(out, "zoobreak: crash point ")[0])
	}
}

func TestAKillAfterEachRenameOrDeletion(t *testing.T) {
	rotate := func(p *guest.Process) {
		entries, _ := os.ReadDir(p.Dir())
		p.Printf("found %v", entries)
		os.WriteFile(p.Dir()+"/new", nil, 0o600)
		time.Sleep(2 * time.Second)
		os.Remove(p.Dir() + "/missing")
		os.Rename(p.Dir()+"/new", p.Dir()+"/old")
		os.Remove(p.Dir() + "/old")
		os.WriteFile(p.Dir()+"/done", nil, 0o600)
		<-p.Context().Done()
	}
	for nth, want := range []string{"[- old]", "[]"} {
		out := runUnder(t, oneServer(rotate), fmt.Sprintf("at 1s on renamed %d for 100ms kill server 1", nth+1))
		require.Equal(t, []string{"[]", want}, linesAfter(out, "found "))
	}
}

func TestAPauseAtANetworkWrite(t *testing.T) {
	out := runUnder(t, oneServer(func(p *guest.Process) {
		l, _ := net.Listen("tcp", ":1")
		c, _ := net.Dial("tcp", l.Addr().String())
		time.Sleep(time.Second - p.Elapsed())
		for range 3 {
			io.WriteString(c, "x")
			p.Printf("wrote at %v", p.Elapsed())
		}
		<-p.Context().Done()
	}), "at 0s on netwrite of server 1 2 for 500ms pause it")
	require.Equal(t, []string{"1s", "1.5s", "1.5s"}, linesAfter(out, "wrote at "))
}

// twoWorkers has two goroutines that each lock a mutex of their own, at different times.
func twoWorkers(p *guest.Process) {
	for _, name := range []string{"a", "b"} {
		mu := new(sync.Mutex)
		time.AfterFunc(time.Second, func() {
			mu.Lock()
			defer mu.Unlock()
			p.Printf("ran %s at %v", name, p.Elapsed())
		})
		time.Sleep(100 * time.Millisecond)
	}
	<-p.Context().Done()
}

func TestOneGoroutineIsHeldBack(t *testing.T) {
	const hold = "at 900ms on syncpoint of server 1 1 for 500ms stall it stage goroutine"
	require.Equal(t, []string{"b at 1.1s", "a at 1.5s"}, linesAfter(runUnder(t, oneServer(twoWorkers), hold), "ran "))
	killed := runUnder(t, oneServer(twoWorkers), hold, "at 1200ms for 1500ms kill server 1")
	require.Equal(t, []string{"b at 1.1s", "a at 1.2s"}, linesAfter(killed, "ran ")[:2], "it must not die with a lock that other guests share")
}

func TestACrashPointThatIsNotReachedChangesNothing(t *testing.T) {
	s := oneServer(rewrite)
	p := s.Draw(1)
	p.Faults = nil
	plain, _ := scenarios.Run(s, p, scenarios.Options{})
	p.Faults = []fault.Clause{{Kind: fault.Restart, Who: fault.Server(1), On: fault.OnDiskCall, Nth: 1000}}
	armed, _ := scenarios.Run(s, p, scenarios.Options{})
	require.Equal(t, plain.Digest, armed.Digest)
}

func TestCrashPointsAreDrawnAndShrunk(t *testing.T) {
	s := oneServer(rewrite)
	emptied := func(p *scenarios.Plan) bool {
		if slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return c.Kind == fault.PowerLoss }) {
			return false // which needs no crash point to empty the file
		}
		out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
		return slices.Contains(linesAfter(out, "found ")[1:], `""`)
	}
	seed := uint64(1)
	for ; !emptied(s.Draw(seed)); seed++ {
		require.Less(t, seed, uint64(1000))
	}
	small, _ := shrink.Plan(s.Draw(seed), emptied, 300)
	require.Len(t, small.Faults, 1)
	require.Equal(t, fault.OnDiskCall, small.Faults[0].On)
	require.Equal(t, 2, small.Faults[0].Nth, "between the truncation and the write")
}

func TestAServerThatFailsFastOnADiskErrorIsRestarted(t *testing.T) {
	for how, end := range map[string]func(error){
		"exit":  func(error) { os.Exit(1) },
		"panic": func(err error) { panic(err) },
		"panic of another goroutine": func(err error) {
			go panic(err)
			time.Sleep(time.Second)
		},
	} {
		for _, kind := range []fault.Kind{fault.FailWrite, fault.FailSync, fault.Fill} {
			out := runUnder(t, oneServer(func(p *guest.Process) {
				p.Printf("started")
				for ; p.Running(); time.Sleep(100 * time.Millisecond) {
					f, _ := os.OpenFile(p.Dir()+"/log", os.O_WRONLY|os.O_CREATE|os.O_APPEND|os.O_SYNC, 0o600)
					if _, err := f.WriteString("entry"); err != nil {
						end(err)
					}
					f.Close()
				}
			}), fmt.Sprintf("at 1s for 300ms %s server 1", kind))
			require.Len(t, linesAfter(out, "started"), 2, "%s, %s", how, kind)
			require.NotEqual(t, outcome.Fail, out.Verdict, "%s, %s", how, kind)
		}
	}
}

func TestAServerThatExitsWithoutADiskErrorFails(t *testing.T) {
	s := oneServer(func(*guest.Process) { os.Exit(3) }).WithoutFaults()
	out, _ := scenarios.Run(s, s.Draw(1), scenarios.Options{})
	require.Equal(t, outcome.Fail, out.Verdict)
	require.Contains(t, fmt.Sprint(out.Checks), "os.Exit(3)")
}
