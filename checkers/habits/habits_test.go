package habits_test

import (
	"cmp"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// A run of these tests lasts for 200 s, and has its fault, if any, at 5 s.
const (
	faultAt = 5
	end     = 200
)

var times = habits.Times{Recovery: 10 * time.Second, Patience: 100 * time.Second}

func at(second int) clock.Instant { return clock.Instant(time.Duration(second) * time.Second) }

// turn is one second of one process.
type turn struct {
	log             *history.Log
	client, second  int
	faulty, stopped bool // the run has had its fault; the process is to give up its habit now
}

type program func(turn)

func (t turn) session() wire.SessionID { return wire.SessionID(t.client) }

func (t turn) do(op history.Op, status history.Status) {
	op.Client, op.Session = t.client, cmp.Or(op.Session, t.session())
	t.log.Return(t.log.Call(at(t.second), op), at(t.second), status, func(*history.Op) {})
}

func (t turn) request(name string, path wire.Path) {
	t.do(history.Op{Kind: history.Wire, Name: name, Path: path}, history.OK)
}

func (t turn) fact(f history.Fact) {
	f.At = at(t.second)
	t.log.Fact(f)
}

func (t turn) node(kind history.FactKind, path wire.Path) {
	t.fact(history.Fact{Kind: kind, Server: 1, Path: path, Session: t.session(), Zxid: wire.Zxid(len(t.log.Facts) + 1)})
}

// commit records a transaction with one change.
func (t turn) commit(op wire.OpCode, event wire.EventType, path wire.Path) {
	zxid := wire.Zxid(len(t.log.Facts) + 1)
	t.fact(history.Fact{Kind: history.Applied, Server: 1, Zxid: zxid, Session: t.session(), Op: op})
	t.fact(history.Fact{Kind: history.NodeChanged, Server: 1, Zxid: zxid, Path: path, Guest: &history.Guest{Event: event}})
}

// run has two processes. With a fault, the first so many of them are told to give up.
func run(p program, fault bool, quitters int) *history.Log {
	log := &history.Log{}
	for second := range end {
		if fault && second == faultAt {
			log.Fact(history.Fact{Kind: history.FaultOn, At: at(second), Fault: &history.Fault{Kind: "reset"}})
		}
		for client := 1; client <= 2; client++ {
			t := turn{log: log, client: client, second: second, faulty: fault && second >= faultAt}
			t.stopped = t.faulty && client <= quitters
			if second == 0 {
				t.fact(history.Fact{Kind: history.Dialed, Client: client, Guest: &history.Guest{ZooKeeper: true}})
				t.request(history.Handshake, "")
			}
			p(t)
		}
	}
	log.Fact(times.Fact(at(10), at(end)))
	return log
}

func learn(p program) []habits.Habit {
	return habits.Observe(run(p, false, 0), nil, at(end)).Learn(at(10))
}

func names(all []habits.Habit) (list []string) {
	for _, h := range all {
		list = append(list, h.String())
	}
	return list
}

// judge returns the signatures of the findings, and the subjects of the warnings.
func judge(t *testing.T, p program, quitters int) (stopped, weakened []string) {
	all, log := learn(p), run(p, true, quitters)
	check := habits.Checker(all, nil).Check(log)
	require.Empty(t, check.Reason)
	for _, f := range check.Findings {
		stopped = append(stopped, f.Signature)
	}
	for _, w := range habits.Weakened(log, all, nil) {
		weakened = append(weakened, w.Subject)
	}
	return stopped, weakened
}

func unlessStopped(p program) program {
	return func(t turn) {
		if !t.stopped {
			p(t)
		}
	}
}

// standingBy lets a process that has given up its habit poll for its next turn.
func standingBy(p program) program {
	return func(t turn) {
		if p(t); t.stopped {
			t.request("exists", "/turn")
		}
	}
}

var poller = unlessStopped(func(t turn) { t.request("getChildren", "/jobs") })

func TestEachKindOfHabit(t *testing.T) {
	for name, p := range map[string]program{
		"list /jobs":      poller,
		"set /jobs/job-*": unlessStopped(func(t turn) { t.request("setData", wire.Path(fmt.Sprint("/jobs/job-", t.second))) }),
		"grant /lock": unlessStopped(func(t turn) {
			t.do(history.Op{Kind: history.Acquire, Name: "/lock"}, history.OK)
			t.do(history.Op{Kind: history.Release, Name: "/lock"}, history.OK)
		}),
		"attempt poll": unlessStopped(func(t turn) {
			t.fact(history.Fact{Kind: factkind.AttemptSucceeded, Client: t.client, Guest: &history.Guest{Statement: &recorded.Statement{Name: "poll"}}})
		}),
		"ephemeral /members/*": func(t turn) {
			if path := wire.Path(fmt.Sprint("/members/m", t.client)); t.second == 0 {
				t.node(history.NodeCreated, path)
			} else if t.stopped && t.second == faultAt {
				t.node(history.NodeDeleted, path)
			}
		},
		"alive": func(t turn) {
			if t.stopped && t.second == faultAt {
				t.fact(history.Fact{Kind: history.Returned, Client: t.client})
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			stopped, weakened := judge(t, p, 0)
			assert.Empty(t, append(stopped, weakened...))
			stopped, weakened = judge(t, standingBy(p), 1)
			assert.Empty(t, stopped)
			assert.Equal(t, []string{name}, weakened)
			stopped, weakened = judge(t, p, 2)
			assert.Equal(t, []string{"habit-stopped: " + name}, stopped)
			assert.Empty(t, weakened)
		})
	}
}

func TestALostWatchOnlyWarns(t *testing.T) {
	watcher := func(t turn) {
		if t.second == 0 {
			t.do(history.Op{Kind: history.Wire, Name: "getData", Path: "/config", Watches: true}, history.OK)
		} else if t.stopped && t.second == faultAt {
			t.fact(history.Fact{Kind: history.SessionClosed, Server: 1, Session: t.session()})
		}
	}
	stopped, weakened := judge(t, watcher, 0)
	assert.Empty(t, append(stopped, weakened...))
	stopped, weakened = judge(t, watcher, 2)
	assert.Empty(t, stopped)
	assert.Equal(t, []string{"watch /config"}, weakened)
}

func TestWhatIsNoHabit(t *testing.T) {
	for name, p := range map[string]program{
		"work that ends": func(t turn) {
			if t.second < end-20 {
				poller(t)
			}
		},
		"rare work": func(t turn) {
			if t.second%90 == 0 {
				poller(t)
			}
		},
		"the simulator's own client": func(t turn) {
			t.client = 0
			poller(t)
		},
	} {
		assert.Equal(t, []string{"alive"}, names(learn(p)), name)
	}
}

func TestWaitingForARivalIsNoHabit(t *testing.T) {
	assert.Equal(t, []string{"alive", "ephemeral /lock"}, names(learn(func(t turn) {
		if t.client == 2 {
			t.request("exists", "/lock")
		} else {
			t.node([]history.FactKind{history.NodeCreated, history.NodeDeleted}[t.second%2], "/lock")
		}
	})))
}

func TestCorrectProgramsThatChangeAfterAFault(t *testing.T) {
	for name, p := range map[string]program{
		"it backs off": func(t turn) {
			if !t.faulty || t.second > 150 {
				poller(t)
			}
		},
		"its id has no digit": func(t turn) {
			if t.client == 2 {
				return
			}
			if t.faulty && t.second == faultAt {
				t.do(history.Op{Kind: history.Wire, Name: history.Handshake, Session: 7}, history.OK)
			}
			t.request("setData", map[bool]wire.Path{false: "/members/kqzw/beat", true: "/members/xrtp/beat"}[t.faulty])
		},
		"the next leader writes under its own name": func(t turn) {
			if leads := t.faulty == (t.client == 2); leads || t.second == 0 {
				t.request("setData", []wire.Path{"/status/first", "/status/second"}[t.client-1])
			}
		},
		"it polls in place of a watch": func(t turn) {
			t.request(map[bool]string{false: "getData", true: "exists"}[t.faulty], "/config")
		},
		"the node for which it polls appears": func(t turn) {
			if !t.faulty {
				t.do(history.Op{Kind: history.Wire, Name: "exists", Path: "/failed", Code: wire.NoNode}, history.Fail)
			} else if t.second == faultAt {
				t.request("exists", "/failed")
			}
		},
	} {
		require.Len(t, learn(p), 2, name)
		stopped, weakened := judge(t, p, 0)
		assert.Empty(t, append(stopped, weakened...), name)
	}
}

func TestWorkUnderTheNamesOfProcessesMayPileUp(t *testing.T) {
	writes := func(paths ...wire.Path) program {
		return unlessStopped(func(t turn) { t.request("setData", paths[t.client-1]) })
	}
	stopped, _ := judge(t, writes("/status/a", "/status/b"), 1)
	assert.Empty(t, stopped)
	stopped, _ = judge(t, writes("/status/a", "/status/b"), 2)
	assert.Len(t, stopped, 2)
	stopped, _ = judge(t, writes("/app/heartbeat", "/app/report"), 1)
	assert.Equal(t, []string{"habit-stopped: set /app/heartbeat"}, stopped, "different work")
}

func TestOneReactionToAReconnectIsNoReturn(t *testing.T) {
	stopped, _ := judge(t, func(t turn) {
		t.stopped = t.stopped && t.second != faultAt+2
		poller(t)
	}, 2)
	assert.Equal(t, []string{"habit-stopped: list /jobs"}, stopped)
}

func TestTheWaitEndsAsSoonAsItCan(t *testing.T) {
	pending := func(quitters, second int) bool {
		return habits.Observe(run(standingBy(poller), true, quitters), nil, at(second)).Pending(learn(poller)[1:], times)
	}
	assert.True(t, pending(0, faultAt+1))
	assert.False(t, pending(0, faultAt+2))
	assert.True(t, pending(1, faultAt+10))
	assert.False(t, pending(1, faultAt+12))
	assert.True(t, pending(2, faultAt+99))
	assert.False(t, pending(2, faultAt+100))
}

func TestTheMessageNamesTheError(t *testing.T) {
	p := func(t turn) {
		if poller(t); t.stopped && t.second == faultAt && t.client == 2 {
			t.do(history.Op{Kind: history.Wire, Name: "getChildren", Path: "/jobs"}, history.Unknown)
		}
	}
	found := habits.Checker(learn(p), nil).Check(run(p, true, 2)).Findings
	require.Len(t, found, 1)
	assert.Regexp(t, `"list /jobs" stopped at 4\S*s, last in client B; at 5\S*s getChildren /jobs of client B got no reply`, found[0].Message)
}

func TestAnEditedWaitIsRefused(t *testing.T) {
	assert.NoError(t, (&habits.Wait{For: learn(poller)}).Validate())
	assert.ErrorContains(t, (&habits.Wait{For: []habits.Habit{{}}}).Validate(), "for[0]: kind")
	assert.ErrorContains(t, (&habits.Wait{LearnUntil: -1}).Validate(), "learn_until")
}

func TestWritesMayMoveIntoAMulti(t *testing.T) {
	for _, requests := range [][2]string{{"setData", "multi"}, {"multi", "setData"}} {
		paths := map[string]wire.Path{"setData": "/stats"}
		stopped, _ := judge(t, func(t turn) {
			name := requests[0]
			if t.faulty {
				name = requests[1]
			}
			t.request(name, paths[name])
			if name == "multi" {
				t.commit(wire.OpMulti, wire.NodeDataChanged, "/stats")
			}
		}, 0)
		assert.Empty(t, stopped, requests)
	}
}

func TestAProgramThatReturnsAtTheStopWasAlive(t *testing.T) {
	log := run(poller, true, 0)
	log.Fact(history.Fact{Kind: history.Returned, Client: 1, At: at(end)})
	assert.Empty(t, habits.Weakened(log, learn(poller), nil))
}
