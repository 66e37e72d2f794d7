package contract_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/contract"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// Each rule fires on the history of a correct run in which one operation has been changed.
func TestEachRuleFires(t *testing.T) {
	s := library.Find("api-client")
	for rule, change := range map[string]func(op *history.Op, cfg *contract.Config) bool{
		contract.Requests: func(op *history.Op, _ *contract.Config) bool {
			return op.Name == "create" && op.Kind == history.Call && op.Status == history.OK && set(&op.Text, "other data")
		},
		contract.Results: func(op *history.Op, _ *contract.Config) bool {
			return op.Name == "create" && op.Kind == history.Call && op.Status == history.OK && set(&op.Zxid, op.Zxid+1)
		},
		contract.Watches: func(op *history.Op, _ *contract.Config) bool {
			return op.Source == history.FromWatch && set(&op.Path, "/other")
		},
		contract.Restores: func(_ *history.Op, cfg *contract.Config) bool { return set(&cfg.Timeout, time.Hour) },
		contract.Sessions: func(op *history.Op, _ *contract.Config) bool {
			return op.Name == "session connected" && set(&op.Name, "session disconnected")
		},
	} {
		t.Run(rule, func(t *testing.T) {
			for seed := range uint64(20) {
				p := s.Draw(seed)
				p.Faults = nil
				out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
				policy, _ := client.ParsePolicy(p.Policy)
				cfg := contract.Config{Policy: policy, Timeout: time.Duration(p.Session), ReadOnly: p.Modes.ReadOnly, Bounds: p.Bounds()}
				require.Empty(t, contract.Checker(cfg).Check(out.History).Findings)
				for i := range out.History.Ops {
					if change(&out.History.Ops[i], &cfg) {
						found := contract.Checker(cfg).Check(out.History).Findings
						require.NotEmpty(t, found)
						require.Equal(t, rule, found[0].Rule, found[0].Message)
						return
					}
				}
			}
			t.Fatal("no run has such an operation")
		})
	}
}

// Each history has the dials of one client of three servers, in milliseconds. Every attempt is refused at once.
func TestDials(t *testing.T) {
	t.Parallel()
	for want, dials := range map[string][][2]int64{
		"":                         {{0, 1}, {40, 2}, {80, 3}, {160, 1}},
		"client-dial: early":       {{0, 1}, {40, 2}, {80, 3}, {120, 1}},
		"client-dial: late":        {{0, 1}, {80, 2}},
		"client-dial: out of turn": {{0, 1}, {40, 2}, {80, 1}},
	} {
		l := &history.Log{Frames: []history.Frame{{Client: 2}}}
		event := func(ms int64, op history.Op) {
			at := clock.Instant(ms * 1e6)
			op.Client, op.Kind = 1, history.Event
			l.Return(l.Call(at, op), at, history.OK, nil)
		}
		event(0, history.Op{Source: history.FromClient, Name: history.ClientOpened})
		event(0, history.Op{Source: history.FromSession, Name: "session " + client.Connecting.String()})
		for _, d := range dials {
			event(d[0], history.Op{Source: history.FromClient, Name: history.Dialing, Value: d[1], Version: 3})
			event(d[0], history.Op{Source: history.FromClient, Name: history.ConnectionClosed})
		}
		got, signature := contract.Checker(contract.Config{Timeout: time.Second, Bounds: progress.Usual()}).Check(l), ""
		if len(got.Findings) > 0 {
			signature = got.Findings[0].Signature
		}
		require.Equal(t, want, signature)
	}
}

// A client that has found a server with a quorum must go there at once, and no other answer is a reason to.
func TestProbes(t *testing.T) {
	t.Parallel()
	s := library.Find("api-client")
	wrong := map[string]string{"isro": "ruok", "ro": "rw", "rw": "ro"} // each is tried once
	for seed := uint64(0); len(wrong) > 0; seed++ {
		require.Less(t, seed, uint64(200), "no probe has these: %v", wrong)
		p := s.Draw(seed)
		if !p.Modes.ReadOnly {
			continue
		}
		out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
		policy, _ := client.ParsePolicy(p.Policy)
		c := contract.Checker(contract.Config{Policy: policy, Timeout: time.Duration(p.Session), ReadOnly: true, MaxFrame: p.Knobs.MaxFrame, Bounds: p.Bounds()})
		require.Empty(t, c.Check(out.History).Findings)
		for i, op := range out.History.Ops {
			if op.Source == history.FromClient && wrong[op.Text] != "" {
				out.History.Ops[i].Text = wrong[op.Text]
				found := c.Check(out.History).Findings
				require.NotEmpty(t, found, op.Text)
				require.Equal(t, contract.Dials, found[0].Rule)
				out.History.Ops[i] = op
				delete(wrong, op.Text)
			}
		}
	}
}

// A client whose session is lost, and whose server answers again, must reconnect at once.
func TestALateReconnectOfALostSessionIsFound(t *testing.T) {
	t.Parallel()
	s := library.Find("api-client")
	p := s.Draw(189) // a reply reaches a client that has given its session up
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	policy, _ := client.ParsePolicy(p.Policy)
	c := contract.Checker(contract.Config{Policy: policy, Timeout: time.Duration(p.Session), ReadOnly: p.Modes.ReadOnly, MaxFrame: p.Knobs.MaxFrame, Bounds: p.Bounds()})
	require.Empty(t, c.Check(out.History).Findings)
	var signatures []string
	for i, op := range out.History.Ops {
		if op.Name == history.ConnectionClosed {
			out.History.Ops[i].CallAt = op.CallAt.Add(10 * time.Millisecond)
			for _, f := range c.Check(out.History).Findings {
				signatures = append(signatures, f.Signature)
			}
			out.History.Ops[i] = op
		}
	}
	require.Contains(t, signatures, "client-session: stays lost")
}

func set[T any](field *T, to T) bool {
	*field = to
	return true
}
