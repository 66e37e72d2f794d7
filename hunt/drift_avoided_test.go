package hunt

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/wire"
)

// contention returns a history with one step each second. Client 1 has the first node of /lock, and client 2 the second.
func contention(steps string) *history.Log {
	log, now, zxid := &history.Log{}, clock.Instant(0), wire.Zxid(0)
	fact := func(f history.Fact) {
		f.At = now
		log.Fact(f)
	}
	call := func(op history.Op) { log.Return(log.Call(now, op), now, history.OK, nil) }
	nodes := map[wire.SessionID]wire.Path{1: "/lock/n-0000000001", 2: "/lock/n-0000000002"}
	for session := wire.SessionID(1); session <= 2; session++ {
		zxid++
		call(history.Op{Client: int(session), Kind: history.Wire, Name: history.Handshake, Session: session, Detail: &history.Detail{TimeoutMillis: 4000}})
		fact(history.Fact{Kind: history.NodeCreated, Server: 1, Zxid: zxid, Session: session, Path: nodes[session]})
	}
	cut, hosts := &history.Fault{Kind: "cut"}, &history.Hosts{}
	for step := range strings.FieldsSeq(steps) {
		now = now.Add(time.Second)
		client := int(step[len(step)-1] - '0')
		switch session := wire.SessionID(client); step[:len(step)-1] {
		case "lead":
			fact(history.Fact{Kind: history.DeclaredLeader, Client: client, Path: "/lock"})
		case "resign":
			fact(history.Fact{Kind: history.DeclaredNotLeader, Client: client, Path: "/lock"})
		case "acquire":
			call(history.Op{Client: client, Kind: history.Acquire, Name: "/lock"})
		case "release":
			call(history.Op{Client: client, Kind: history.Release, Name: "/lock"})
		case "kill":
			fact(history.Fact{Kind: history.ClientStopped, Client: client})
		case "cut":
			hosts = &history.Hosts{Clients: []int{client}}
			fact(history.Fact{Kind: history.FaultOn, Fault: cut, Hosts: hosts})
		case "heal":
			fact(history.Fact{Kind: history.FaultOff, Fault: cut, Hosts: hosts})
		case "expire":
			zxid++
			fact(history.Fact{Kind: history.SessionExpired, Server: 1, Session: session})
			fact(history.Fact{Kind: history.SessionClosed, Server: 1, Zxid: zxid, Session: session})
			fact(history.Fact{Kind: history.NodeDeleted, Server: 1, Zxid: zxid, Session: session, Path: nodes[session]})
		}
	}
	return log
}

func TestAFixThatAvoidsThePreconditionHasNotDrifted(t *testing.T) {
	for _, c := range []struct {
		rule, steps string
		want        State
	}{
		{"leader-notified", "lead1 cut1 resign1 expire1 heal1", Fixed},
		{"leader-elected", "lead1 cut1 resign1 expire1 heal1", Fixed},
		{"leader-notified", "lead1 cut1 heal1", Drifted}, // its session now outlasts the fault
		{"leader-notified", "lead1 cut1 heal1 wait1 wait1 resign1", Drifted},
		{"leader-notified", "lead1 resign1 cut1 expire1 heal1", Drifted},
		{"leader-notified", "lead1 cut2 resign1 expire2 heal2", Drifted},
		{"leader-notified", "lead1 cut1 kill1 expire1 heal1", Drifted},
		{"holder-notified", "acquire1 cut1 release1 expire1 heal1", Fixed},
		{"ME-belief", "acquire1 cut1 release1 expire1 heal1", Fixed},
		{"ME-effect", "acquire1 cut1 release1 expire1 heal1", Fixed},
		{"holder-notified", "acquire1 cut1 release1 heal1", Drifted}, // it may only have finished its work
		{"holder-notified", "acquire1 release1 cut1 expire1 heal1", Drifted},
		{"grant-is-live", "acquire1 cut2 expire2 heal2 release1", Fixed},
		{"grant-is-live", "acquire1 cut2 heal2 release1 acquire2", Drifted},
		{"grant-is-live", "acquire1 cut1 expire1 heal1", Drifted},
		{"registered-once", "lead1 cut1 resign1 expire1 heal1", Drifted},
	} {
		r := keptRepro(1)
		r.Rule, r.Signature, r.Reached = c.rule, c.rule+": x", true
		run := outcome.Outcome{
			Verdict: outcome.Pass, Exact: true, Calls: 1, Faults: []outcome.FaultCount{{Clause: "kill", Fired: 1}}, History: contention(c.steps),
			Checks: []outcome.Check{{Threats: map[string]int{card.Threat(c.rule): 0}}},
		}
		answers := &savedAnswers{plan: r.Plan.Compact(), exact: run, near: run, again: run}
		g := newRegression(r.Plan, r.record(), r.Neighbors, neighbors.Options{When: neighbors.IfSaved, Effort: neighbors.OfShortTest})
		x, err := g.on(lab.New(answers).Runner(t.Context()), trial.Trial{}).check()
		require.NoError(t, err)
		assert.Equal(t, c.want, x.State, "%s, %s: %s", c.rule, c.steps, x.Says)
	}
}
