package zootest

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios"
)

const (
	briefCut  = "at 4s for 3s cut client 1"
	expiryCut = "at 3s for 6s cut client 1"
)

// signaturesOfTwo runs two clients, and returns the signatures of the findings.
func signaturesOfTwo(t *testing.T, program func(*Process, *zk.Conn), faults ...string) (signatures []string) {
	t.Helper()
	s := scenario("faults", World{Clients: 2}.orDefault(), func(p *Process) { withSession(p, func(conn *zk.Conn) { program(p, conn) }) })
	for _, f := range runWith(t, s, faults...).Findings() {
		signatures = append(signatures, f.Signature)
	}
	return signatures
}

func attemptRead(p *Process, conn *zk.Conn) error {
	return p.Attempt("read", func() error { _, _, err := conn.Exists("/a"); return err })
}

// inBackground runs the work of a service beside its main goroutine.
func inBackground(work func(*Process, *zk.Conn)) func(*Process, *zk.Conn) {
	return func(p *Process, conn *zk.Conn) {
		go work(p, conn)
		<-p.Context().Done()
	}
}

func TestCallsThatCeaseAfterAFailureAreAFinding(t *testing.T) {
	untilError := func(p *Process, conn *zk.Conn) {
		for p.Running() && attemptRead(p, conn) == nil {
			time.Sleep(time.Second)
		}
	}
	require.Equal(t, []string{"attempt: read; no call follows a failure"}, signaturesOfTwo(t, inBackground(untilError), briefCut))
	require.Equal(t, []string{"attempt: read; the program returns after an error"}, signaturesOfTwo(t, untilError, briefCut))

	require.Empty(t, signaturesOfTwo(t, inBackground(func(p *Process, conn *zk.Conn) {
		for ; p.Running(); time.Sleep(time.Second) {
			if attemptRead(p, conn) != nil {
				select {
				case <-time.After(5 * time.Minute):
				case <-p.Context().Done():
				}
			}
		}
	}), briefCut), "a backoff")
	require.Empty(t, signaturesOfTwo(t, inBackground(func(p *Process, conn *zk.Conn) {
		for range 5 {
			attemptRead(p, conn)
			time.Sleep(time.Second)
		}
	}), briefCut), "finite work")
}

func TestADeposedLeaderMayCeaseItsCalls(t *testing.T) {
	require.Empty(t, signaturesOfTwo(t, func(p *Process, conn *zk.Conn) {
		time.Sleep(time.Duration(p.Index()) * 100 * time.Millisecond)
		for ; p.Running(); time.Sleep(500 * time.Millisecond) {
			for isOwner(conn) && p.Running() && p.Attempt("lead", func() error { return slowRead(conn) }) == nil {
				time.Sleep(100 * time.Millisecond)
			}
		}
	}, expiryCut))
}

func TestALeaderWhoseTermEndsDuringItsFirstCallMayCeaseItsCalls(t *testing.T) {
	require.Empty(t, signaturesOfTwo(t, inBackground(func(p *Process, conn *zk.Conn) {
		if p.Index() == 1 {
			time.Sleep(3500 * time.Millisecond)
			p.Leading("/leader")
			p.Attempt("lead", func() error { defer p.NotLeading("/leader"); return slowRead(conn) })
			return
		}
		time.Sleep(8 * time.Second)
		for p.Leading("/leader"); p.Running(); {
			p.Attempt("lead", func() error { return slowRead(conn) })
		}
	}), briefCut))
}

// slowRead takes long enough for a fault to meet it.
func slowRead(conn *zk.Conn) error {
	time.Sleep(time.Second)
	_, _, err := conn.Exists("/a")
	return err
}

// isOwner tries once to get a lock that is one ephemeral node.
func isOwner(conn *zk.Conn) bool {
	conn.Create("/owner", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
	_, node, err := conn.Get("/owner")
	return err == nil && node.EphemeralOwner == conn.SessionID()
}

func awaitOwnership(p *Process, conn *zk.Conn) bool {
	for p.Running() && !isOwner(conn) {
		time.Sleep(200 * time.Millisecond)
	}
	return p.Running()
}

func TestACallThatNeverReturnsIsAFinding(t *testing.T) {
	afterError := func(then func(*Process)) func(*Process, *zk.Conn) {
		return inBackground(func(p *Process, conn *zk.Conn) {
			for ; p.Running(); time.Sleep(time.Second) {
				if attemptRead(p, conn) != nil {
					then(p)
				}
			}
		})
	}
	hangs := func(p *Process) { p.Attempt("read", func() error { <-p.Context().Done(); return nil }) }
	require.Equal(t, []string{"attempt: read; it never returns"}, signaturesOfTwo(t, afterError(hangs), briefCut))

	panics := func(p *Process) {
		defer func() { _ = recover() }()
		p.Attempt("read", func() error { panic("no result") })
	}
	require.Empty(t, signaturesOfTwo(t, afterError(panics), briefCut))
	require.Empty(t, signaturesOfTwo(t, func(p *Process, conn *zk.Conn) {
		p.Attempt("lock", func() error { awaitOwnership(p, conn); return nil })
		<-p.Context().Done()
	}, expiryCut), "a standby")
}

func TestAWatcherThatReturnsAtAnErrorIsAFinding(t *testing.T) {
	watcher := func(atError func(*Process)) func(*Process, *zk.Conn) {
		return func(p *Process, conn *zk.Conn) {
			for ; p.Running(); time.Sleep(time.Second) {
				if _, _, err := conn.Exists("/a"); err != nil {
					atError(p)
					return
				}
				p.ViewMissing("/a")
			}
		}
	}
	require.Equal(t, []string{"view-converges: the program returns after an error"}, signaturesOfTwo(t, watcher(func(*Process) {}), briefCut))
	require.Empty(t, signaturesOfTwo(t, watcher(func(p *Process) { p.Retract("/a") }), briefCut))
}

// atLock lets each client hold a lock again and again. The turn must declare the release.
func atLock(turn func(*Process, *zk.Conn)) func(*Process, *zk.Conn) {
	return func(p *Process, conn *zk.Conn) {
		for ; p.Running(); time.Sleep(300 * time.Millisecond) {
			if p.Acquiring("/owner"); awaitOwnership(p, conn) {
				p.Acquired(0)
				turn(p, conn)
			}
		}
	}
}

func TestAHoldThatStarvesItsWaitersIsAFinding(t *testing.T) {
	holding := func(from, length time.Duration) func(*Process, *zk.Conn) {
		return atLock(func(p *Process, conn *zk.Conn) {
			time.Sleep(200 * time.Millisecond)
			if began := p.Elapsed(); began > from && began < from+time.Second {
				for p.Running() && p.Elapsed() < began+length {
					time.Sleep(time.Second)
				}
			}
			p.Released()
			conn.Delete("/owner", -1)
		})
	}
	require.Equal(t, []string{"lock-granted: the holder never releases it"}, signaturesOfTwo(t, holding(3*time.Second, time.Hour)))
	require.Empty(t, signaturesOfTwo(t, holding(3*time.Second, 30*time.Second)), "one long turn")
	require.Empty(t, signaturesOfTwo(t, holding(0, time.Hour)), "a leader")
}

func TestAnOverlapAfterAnInnerReleaseIsAFinding(t *testing.T) {
	nested := func(innerUnlocks bool) func(*Process, *zk.Conn) {
		return atLock(func(p *Process, conn *zk.Conn) {
			p.Acquired(0)
			if p.Released(); innerUnlocks {
				conn.Delete("/owner", -1)
			}
			time.Sleep(400 * time.Millisecond)
			if p.Released(); !innerUnlocks {
				conn.Delete("/owner", -1)
			}
		})
	}
	require.Equal(t, []string{"one-holder: overlap; after an inner release"}, signaturesOfTwo(t, nested(true)))
	require.Empty(t, signaturesOfTwo(t, nested(false)))
	require.Empty(t, signaturesOfTwo(t, atLock(func(p *Process, conn *zk.Conn) {
		p.Acquired(0)
		time.Sleep(400 * time.Millisecond)
		p.Released()
		conn.Delete("/owner", -1)
	})), "a hold that is declared again")
}

func TestAnExcuseEndsOnceTheSystemIsHealthy(t *testing.T) {
	const fault = "at 2s for 2s cut client 1"
	failsAt := func(second time.Duration) func(*Process, *zk.Conn) {
		return func(p *Process, _ *zk.Conn) {
			for ; p.Running(); time.Sleep(time.Second) {
				p.Attempt("serve", func() error {
					if p.Elapsed().Truncate(time.Second) == second*time.Second {
						return errors.New("busy")
					}
					return nil
				})
			}
		}
	}
	require.Equal(t, []string{"attempt: serve; busy"}, signaturesOfTwo(t, failsAt(12), fault))
	require.Empty(t, signaturesOfTwo(t, failsAt(3), fault))

	lateFrom := func(second time.Duration) func(*Process, *zk.Conn) {
		return func(p *Process, _ *zk.Conn) {
			p.Eventually("it runs", true)
			sleepUntil(p, second*time.Second)
			p.Within("served", fmt.Sprint(p.Index()), time.Second)
			time.Sleep(2 * time.Second)
			p.Happened("served", fmt.Sprint(p.Index()))
			<-p.Context().Done()
		}
	}
	require.Equal(t, []string{"within: served"}, signaturesOfTwo(t, lateFrom(11), fault))
	require.Empty(t, signaturesOfTwo(t, lateFrom(2), fault))
}

func TestARefusalIsNoLostConnection(t *testing.T) {
	createsTwice := func(p *Process, conn *zk.Conn) {
		create := func() error { _, err := conn.Create("/member", nil, 0, zk.WorldACL(zk.PermAll)); return err }
		if p.Index() == 1 {
			p.Attempt("register", create)
			sleepUntil(p, 5*time.Second)
			p.Attempt("register", create)
		}
		<-p.Context().Done()
	}
	require.Equal(t, []string{"attempt: register; zk: node already exists"}, signaturesOfTwo(t, createsTwice, "at 2s for 2s cut client 1"))
	require.Empty(t, signaturesOfTwo(t, createsTwice, "on replying [create:/member] 1 reset it"), "after a lost reply")
}

func TestARunCountsTheCallsThatAFaultWouldExcuse(t *testing.T) {
	excusable := func(faults ...string) int {
		out := underIn(t, World{Clients: 1}, attempting(func(_ *Process, read func() error) func() error { return read }), faults...)
		return recorded.Items(out.Recipes.Properties)[0].Excusable
	}
	require.Zero(t, excusable())
	require.InDelta(t, 4, excusable("at 2s for 2s cut client 1"), 3, "fewer than the recovery time has")
}

func TestTurnsAtALockExcuseNoSilenceOfAnotherGoroutine(t *testing.T) {
	takeTurns := atLock(func(p *Process, conn *zk.Conn) {
		time.Sleep(time.Second)
		p.Released()
		conn.Delete("/owner", -1)
	})
	for signature, afterError := range map[string]func(*Process){
		"attempt: read; it never returns":          func(p *Process) { p.Attempt("read", func() error { <-p.Context().Done(); return nil }) },
		"attempt: read; no call follows a failure": func(*Process) {},
	} {
		require.Equal(t, []string{signature}, signaturesOfTwo(t, func(p *Process, conn *zk.Conn) {
			go func() {
				for p.Running() && attemptRead(p, conn) == nil {
					time.Sleep(time.Second)
				}
				afterError(p)
			}()
			takeTurns(p, conn)
		}, briefCut))
	}
}

func TestOnlyLevel2WaitsUntilTheTimeoutOfAProgramEnds(t *testing.T) {
	const timeout = time.Minute
	outlasts := func(p *Process) bool {
		select {
		case <-p.Context().Done():
			return false
		case <-time.After(timeout):
			return true
		}
	}
	for name, program := range map[string]func(*Process, *zk.Conn){
		"an open call": func(p *Process, conn *zk.Conn) {
			attemptRead(p, conn)
			time.Sleep(time.Second)
			p.Attempt("read", func() error {
				if outlasts(p) {
					return errors.New("nothing came")
				}
				return nil
			})
		},
		"a kept lock": atLock(func(p *Process, conn *zk.Conn) {
			if p.Elapsed() > 3*time.Second && outlasts(p) {
				panic("the turn has taken too long")
			}
			p.Released()
			conn.Delete("/owner", -1)
		}),
	} {
		require.NotEmpty(t, signaturesOfTwo(t, program), name)
	}
}

func TestAPlanOfEngine12WaitsForNoOpenCall(t *testing.T) {
	s := scenario("faults", World{Clients: 1}.orDefault(), func(p *Process) {
		p.Attempt("read", func() error { return nil })
		time.Sleep(time.Second)
		p.Attempt("read", func() error { <-p.Context().Done(); return nil })
	})
	for engine, waits := range map[int]bool{12: false, 13: false, 14: true} {
		plan := s.Draw(1)
		plan.Faults, plan.Engine = nil, engine
		out, _ := scenarios.Run(s, plan, scenarios.Options{})
		require.Equal(t, waits, time.Duration(out.VirtualNS) > time.Minute, engine)
		plan.StrictWaits = true
		out, _ = scenarios.Run(s, plan, scenarios.Options{})
		require.Equal(t, engine > 12, time.Duration(out.VirtualNS) > time.Minute, engine)
	}
}
