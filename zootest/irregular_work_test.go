package zootest

import (
	"cmp"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// rest sleeps, and reports whether the program should go on.
func rest(p *Process, d time.Duration) bool {
	select {
	case <-time.After(d):
	case <-p.Context().Done():
	}
	return p.Running()
}

// tryLock is correct. Its replicas collide, and so one lists the root, only until a new session has shifted their turns apart.
func tryLock(p *Process, conn *zk.Conn) {
	var firstSession int64
	for next := time.Now().Add(time.Second); rest(p, time.Until(next)); next = next.Add(time.Second) {
		firstSession = cmp.Or(firstSession, conn.SessionID())
		if conn.SessionID() != firstSession {
			rest(p, time.Duration(p.Index())*300*time.Millisecond)
		}
		if !isOwner(conn) {
			conn.Children("/")
			continue
		}
		rest(p, 100*time.Millisecond)
		conn.Delete("/owner", -1)
	}
}

func init() {
	add := func(name string, clients int, program func(*Process, *zk.Conn)) {
		victims = append(victims, testing.InternalTest{Name: name, F: func(t *testing.T) {
			Hunt(t, World{Clients: clients}, func(p *Process) { withSession(p, func(conn *zk.Conn) { program(p, conn) }) })
		}})
	}
	add("TryLockLoser", 2, tryLock)
	add("OneWorkerOfTwoEnds", 2, inBackground(func(p *Process, conn *zk.Conn) {
		for rest(p, 200*time.Millisecond) {
			if _, _, err := conn.Children("/"); err != nil && p.Index() == 2 {
				return
			}
		}
	}))
	add("CallsThatEndAnyway", 1, inBackground(func(p *Process, conn *zk.Conn) {
		for p.Elapsed() < 20*time.Second && attemptRead(p, conn) == nil && rest(p, 100*time.Millisecond) {
		}
	}))
}

func TestWorkThatNeedNotLastIsExcusedByControlRuns(t *testing.T) {
	slowtest.ShortSeeds(t)
	for _, name := range []string{"TryLockLoser", "CallsThatEndAnyway"} {
		passed, output := victim(t, t.TempDir(), "^"+name+"$", "-zoobreak.seeds=1..6", "-zoobreak.verbose")
		require.True(t, passed, output)
		assert.Regexp(t, `(?s)Excused: .*habit-ends-anyway`, output)
	}
}

func TestOneWorkerThatEndsBesideAnotherIsAFinding(t *testing.T) {
	slowtest.ShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^OneWorkerOfTwoEnds$", "-zoobreak.seeds=1..6", "-zoobreak.shrink=0")
	require.False(t, passed, output)
	require.Contains(t, output, "habit-stopped: list /; in one process")
}

func TestAConditionOfTheTreeThatRelapsesWhileHabitsAreAwaited(t *testing.T) {
	findings := func(drainsFor time.Duration) (signatures []string) {
		s := scenario("faults", World{Clients: 1}.orDefault(), func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				go func() {
					if rest(p, 50*time.Second) {
						conn.Create("/draining", nil, 0, zk.WorldACL(zk.PermAll))
					}
					if rest(p, drainsFor) {
						conn.Delete("/draining", -1)
					}
				}()
				for rest(p, time.Minute); rest(p, time.Second); {
					conn.Children("/")
				}
			})
		})
		s.Properties = append(s.Properties, properties.New(recorded.Eventually, "it serves", func(tree *Tree) error {
			if tree.Get("/draining").Exists() {
				return errors.New("it drains")
			}
			return nil
		}))
		plan := s.Draw(1)
		listing := habits.Habit{Class: habits.Class{Kind: habits.List, Of: "/"}, Gap: clock.Span(time.Second), Processes: 1}
		plan.Faults, plan.Habits = nil, &habits.Wait{For: []habits.Habit{listing}}
		out, _ := scenarios.Run(s, plan, scenarios.Options{})
		for _, f := range out.Findings() {
			signatures = append(signatures, f.Signature)
		}
		return signatures
	}
	require.Equal(t, []string{"eventually: it serves"}, findings(time.Hour))
	require.Empty(t, findings(50*time.Second))
}

func TestAClientMayBeReplacedAfterAMinuteWithoutASession(t *testing.T) {
	s := scenario("faults", World{Clients: 1, Moves: true}.orDefault(), func(p *Process) {
		for p.Running() {
			withSession(p, func(conn *zk.Conn) {
				for good := time.Now(); time.Since(good) < time.Minute && rest(p, time.Second); {
					if conn.State() == zk.StateHasSession {
						good = time.Now()
					}
				}
			})
		}
	})
	move, err := fault.Parse("at 2s for 1s move servers")
	require.NoError(t, err)
	for engine, recovers := range map[int]bool{13: false, 14: true} {
		plan := s.Draw(1)
		plan.Faults, plan.Engine = []fault.Clause{move}, engine
		out, _ := scenarios.Run(s, plan, scenarios.Options{})
		require.Equal(t, !recovers, slices.Contains(rulesBroken(out), "client-recovers"), engine)
	}
}
