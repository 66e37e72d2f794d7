package scenarios_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
)

// withoutLeader is a plan in which one server after the other is left alone, while sessions
// begin as local ones.
func withoutLeader(t *testing.T, seed uint64) *scenarios.Plan {
	p := scenarios.Wire().Draw(seed)
	p.Modes = scenarios.Modes{ReadOnly: true, LocalSessions: true, UpgradeSessions: true}
	p.Knobs, p.Faults = scenarios.Knobs{}, nil
	for _, text := range []string{"at 3s for 6s isolate leader", "at 4s for 7s kill server 1", "at 4s for 7s kill server 2", "at 13s for 5s kill server 3", "at 13s for 5s kill server 1"} {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		p.Faults = append(p.Faults, c)
	}
	return p
}

// reached adds up rare branches of some runs.
func reached(t *testing.T, seeds uint64, change func(*scenarios.Plan)) (marks, threats map[string]int) {
	marks, threats = map[string]int{}, map[string]int{}
	for seed := uint64(1); seed <= seeds; seed++ {
		p := withoutLeader(t, seed)
		change(p)
		out, _ := scenarios.Run(scenarios.Wire(), p, scenarios.Options{})
		require.Equal(t, outcome.Pass, out.Verdict, "seed %d: %s %v", seed, out.Reason, out.Findings())
		for m, n := range out.Marks {
			marks[m] += n
		}
		for _, c := range out.Checks {
			for name, n := range c.Threats {
				threats[name] += n
			}
		}
	}
	return marks, threats
}

var ofModes = []string{
	"read-only: read answered", "read-only: uncommitted shown", "read-only: global session turned away",
	"session: local one expired", "session: local one made global",
}

// With the modes on, servers without a leader are read and sessions are local, and all that is
// answered is right. With them off nothing of it happens.
func TestModesMatter(t *testing.T) {
	marks, threats := reached(t, 6, func(*scenarios.Plan) {})
	for _, m := range ofModes {
		require.Positive(t, marks[m], m)
	}
	for _, name := range []string{"read without a leader", "write without a leader", "session of one server used"} {
		require.Positive(t, threats[name], name)
	}
	marks, threats = reached(t, 3, func(p *scenarios.Plan) { p.Modes = scenarios.Modes{} })
	for _, m := range ofModes {
		require.Zero(t, marks[m], m)
	}
	require.Zero(t, threats["read without a leader"])
}

// Sessions that cannot become global own nothing, and say why.
func TestLocalSessionsOwnNothing(t *testing.T) {
	marks, _ := reached(t, 3, func(p *scenarios.Plan) { p.Modes.UpgradeSessions = false })
	require.Zero(t, marks["session: local one made global"])
	p := withoutLeader(t, 1)
	p.Modes.UpgradeSessions = false
	out, _ := scenarios.Run(scenarios.Wire(), p, scenarios.Options{History: true})
	refused := 0
	for _, f := range out.History.Facts {
		if f.Kind == history.Applied && f.Code == wire.EphemeralOnLocalSession {
			refused++
		}
		require.NotEqual(t, history.NodeCreated, f.Kind)
	}
	require.Positive(t, refused)
}

// In this plan the calendars stand still while servers start again: sessions of which no disk
// knows were once given out twice.
func TestALocalSessionIsNotGivenOutAgain(t *testing.T) {
	p := scenarios.Wire().Draw(1019)
	require.True(t, p.Modes.LocalSessions)
	out, _ := scenarios.Run(scenarios.Wire(), p, scenarios.Options{})
	require.Equal(t, outcome.Pass, out.Verdict, "%s %v", out.Reason, out.Findings())
}

func TestEveryModeIsTurnedInSomePlans(t *testing.T) {
	seen := map[scenarios.Modes]int{}
	for seed := range uint64(100) {
		seen[scenarios.Wire().Draw(seed).Modes]++
		require.Equal(t, scenarios.Modes{ZooKeeper: "3.8.8"}, scenarios.Servers().Draw(seed).Modes)
	}
	require.Len(t, seen, 6)
}

// What ZooKeeper once got wrong about sessions that one server alone knows is found.
func TestOldMistakesAboutOwnSessionsAreFound(t *testing.T) {
	for _, bug := range []bugs.Bug{bugs.CloseStaysLocal, bugs.ReadOnlyRenews} {
		i := slices.IndexFunc(bugs.All(), func(i bugs.Info) bool { return i.Bug == bug })
		found := map[string]bool{}
		for seed := uint64(1); seed <= 6; seed++ {
			p := withoutLeader(t, seed)
			p.Bugs = []string{string(bug)}
			out, _ := scenarios.Run(scenarios.Wire(), p, scenarios.Options{})
			for _, f := range out.Findings() {
				found[f.Rule] = true
			}
		}
		require.True(t, found[bugs.All()[i].Breaks], "%s: %v", bug, found)
	}
}

// greeting is the handshake of a connection.
type greeting struct {
	hello, welcome *history.Frame
	asked          wire.ConnectRequest
	told           wire.ConnectResponse
}

// greetings returns those that were answered with a session.
func (e *evidence) greetings() (all []greeting) {
	open := map[[2]int]*history.Frame{}
	done := map[[2]int]bool{}
	for i := range e.Frames {
		f := &e.Frames[i]
		key := [2]int{f.Client, f.Conn}
		switch {
		case open[key] == nil:
			open[key] = f
		case f.Way == history.Got && !done[key]:
			done[key] = true
			asked, err := wire.DecodeConnectRequest(open[key].Bytes)
			require.NoError(e.t, err)
			told, err := wire.DecodeConnectResponse(f.Bytes)
			require.NoError(e.t, err)
			if told.Session != 0 {
				all = append(all, greeting{open[key], f, asked, told})
			}
		}
	}
	return all
}

func (e *evidence) greeting(is func(g greeting) bool) greeting {
	all := e.greetings()
	i := slices.IndexFunc(all, is)
	require.GreaterOrEqual(e.t, i, 0, "the run has no such handshake")
	return all[i]
}

func readOnly(g greeting) bool { return g.told.ReadOnly }

// last changes the byte that says whether a server is read-only.
func last(f *history.Frame) { f.Bytes[len(f.Bytes)-1] ^= 1 }

// shown returns a reply of a server without a leader.
func (e *evidence) shown(is func(p packet) bool) packet {
	conns := map[[2]int]bool{}
	for _, g := range e.greetings() {
		if g.told.ReadOnly {
			conns[[2]int{g.hello.Client, g.hello.Conn}] = true
		}
	}
	return e.pick(func(p packet) bool { return conns[[2]int{p.Client, p.Conn}] && p.xid() > 0 && is(p) })
}

// local returns a handshake that goes on with a session which no transaction had opened.
func (e *evidence) local() greeting {
	opened := map[wire.SessionID]uint64{}
	for _, f := range e.Facts {
		if f.Kind == history.SessionOpened && opened[f.Session] == 0 {
			opened[f.Session] = f.Seq
		}
	}
	return e.greeting(func(g greeting) bool {
		at, ok := opened[g.told.Session]
		return g.asked.Session != 0 && !g.told.ReadOnly && (!ok || at > g.welcome.Seq)
	})
}

var tampersOfModes = []tampering{
	{"O7-read-only: says so", func(e *evidence) {
		last(e.greeting(func(g greeting) bool { return !g.told.ReadOnly && g.asked.ReadOnly }).welcome)
	}},
	{"O7-read-only: says nothing", func(e *evidence) { last(e.greeting(readOnly).welcome) }},
	{"O7-read-only: let in", func(e *evidence) { last(e.greeting(readOnly).hello) }},
	{"O7-read-only: zxid", func(e *evidence) {
		for _, f := range e.facts(func(f *history.Fact) bool { return f.Kind == history.ReadOnlyBegan || f.Kind == history.Shown }) {
			f.Zxid++
		}
	}},
	{"O16-semantic-model: getData", func(e *evidence) {
		p := e.shown(func(p packet) bool { return p.ask.Op == wire.OpGetData })
		flip(p, len(p.Bytes)-1)
	}},
	{"O16-semantic-model: create", func(e *evidence) {
		p := e.shown(func(p packet) bool { return p.ask.Op == wire.OpCreate })
		flip(p, len(p.Bytes)-1)
	}},
	{"O17-own-session: read-only", func(e *evidence) {
		s := e.greeting(readOnly).told.Session
		for _, f := range e.facts(func(f *history.Fact) bool {
			return f.Kind == history.Applied && f.Note == "setData" && f.Code == wire.OK
		}) {
			f.Session = s
		}
	}},
	{"O17-own-session: global", func(e *evidence) {
		s := e.greeting(readOnly).told.Session
		for _, f := range e.facts(func(f *history.Fact) bool { return f.Note == wire.OpCreateSession.String() }) {
			f.Session = s
		}
	}},
	{"O17-own-session: elsewhere", func(e *evidence) {
		g := e.local()
		for i := range e.Frames {
			if f := &e.Frames[i]; f.Client == g.hello.Client && f.Conn == g.hello.Conn {
				f.Server = f.Server%3 + 1
			}
		}
	}},
	{"O17-own-session: outlived", func(e *evidence) {
		g := e.local()
		i := slices.IndexFunc(e.Facts, func(f history.Fact) bool { return f.Seq > g.hello.Seq })
		e.Facts = slices.Insert(e.Facts, i, history.Fact{Seq: g.hello.Seq - 1, Server: g.hello.Server, Kind: history.SessionExpired, Session: g.told.Session})
	}},
}
