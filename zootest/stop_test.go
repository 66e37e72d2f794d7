package zootest

import (
	"errors"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault/caveats"
)

func TestAStepIsSelectedByTheReplyThatLedToIt(t *testing.T) {
	for selector, wanted := range map[string]string{
		"setData:/log":                       "/mine",
		"exists:/mine=own;setData:/log":      "/mine",
		"exists:/plain=ok;setData:/log":      "/plain",
		"exists:/none=missing;setData:/log":  "/none",
		"idle;setData:/log":                  "timer",
		"create:/plain=refused;setData:/log": "refusal",
	} {
		var lost []string
		under(t, func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				write := func(after string) {
					if _, err := conn.Set("/log", nil, -1); err != nil {
						lost = append(lost, after)
						time.Sleep(2 * time.Second)
					}
				}
				conn.Create("/log", nil, 0, anybody)
				conn.Create("/plain", nil, 0, anybody)
				conn.Create("/mine", nil, zk.FlagEphemeral, anybody)
				for _, path := range []string{"/mine", "/plain", "/none"} {
					conn.Exists(path)
					write(path)
				}
				time.Sleep(100 * time.Millisecond)
				write("timer")
				conn.Create("/plain", nil, 0, anybody)
				write("refusal")
			})
		}, "on request ["+selector+"] 1 stop it with reset")
		assert.Equal(t, []string{wanted}, lost, selector)
	}
}

// seat makes client 1 take the seat, and give it up after a second by a check and a delete. The others take it when they can.
func seat(deleted *error) func(*Process) {
	return func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			if p.Index() == 1 {
				conn.Create("/seat", nil, zk.FlagEphemeral, anybody)
				sleepUntil(p, time.Second)
				if _, stat, err := conn.Exists("/seat"); err == nil && stat.EphemeralOwner == conn.SessionID() {
					*deleted = conn.Delete("/seat", -1)
				}
			}
			for time.Sleep(100 * time.Millisecond); p.Elapsed() < 4*time.Second; time.Sleep(100 * time.Millisecond) {
				conn.Create("/seat", nil, zk.FlagEphemeral, anybody)
			}
		})
	}
}

// hits returns the kinds of the faults that began at each client.
func hits(out *outcome.Outcome) map[int][]string {
	all := map[int][]string{}
	for _, s := range out.History.FaultSpans() {
		for _, client := range s.On.Hosts.Clients {
			all[client] = append(all[client], s.On.Fault.Kind)
		}
	}
	return all
}

func TestAStopOutlastsItsSessionAndTheTermOfARival(t *testing.T) {
	deleted := errors.New("it was not sent")
	out := underIn(t, World{Servers: 1, Duration: 4 * time.Second}, seat(&deleted),
		"on request [exists:/seat=own;delete:/seat] 1 for 1s stop it with reset+cut+expire rivals reset+cut+expire after 800ms")
	assert.ErrorIs(t, deleted, zk.ErrConnectionClosed)
	away := []string{"expire", "reset", "cut"}
	assert.Equal(t, map[int][]string{1: append([]string{"stop"}, away...), 2: away, 3: away}, hits(out))

	var holders []int
	for _, op := range out.History.Ops {
		if op.Kind == history.Wire && op.Name == "create" && op.Status == history.OK && op.Path == "/seat" {
			holders = append(holders, op.Client)
		}
	}
	require.Len(t, holders, 3)
	assert.NotEqual(t, 1, holders[1])
	assert.Equal(t, 1, holders[2], "the rivals stay away until it is back")
	assert.Contains(t, caveats.Lines(out.Aimed, true),
		"  on request [exists:/seat=own;delete:/seat]: cut, expire, reset, rival cut, rival expire, rival reset")
}

func TestARequestWaitsInTheNetworkWhileTheLastWriterLosesItsSession(t *testing.T) {
	var took time.Duration
	var found bool
	out := underIn(t, World{Servers: 1, Duration: 3 * time.Second}, func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			if p.Index() == 2 {
				conn.Create("/member", nil, zk.FlagEphemeral, anybody)
			}
			if sleepUntil(p, time.Second); p.Index() == 1 {
				found, _, _ = conn.Exists("/member")
				took = p.Elapsed() - time.Second
			}
			sleepUntil(p, 3*time.Second)
		})
	}, "on request [idle;exists:/member] 1 for 1s stop it with slowlink rival expire after 500ms")
	assert.False(t, found)
	assert.InDelta(t, 1000, took.Milliseconds(), 20)
	assert.Equal(t, map[int][]string{1: {"stop", "slowlink"}, 2: {"expire"}}, hits(out))
}

func TestAStoppedWriteTakesEffectAfterItsClientHasLooked(t *testing.T) {
	var early, late bool
	underIn(t, World{Servers: 3, Clients: 1, Duration: 4 * time.Second}, func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			sleepUntil(p, time.Second)
			_, err := conn.Create("/order", nil, 0, anybody)
			assert.ErrorIs(t, err, zk.ErrConnectionClosed)
			early, _, err = conn.Exists("/order")
			assert.NoError(t, err)
			sleepUntil(p, 4*time.Second)
			late, _, _ = conn.Exists("/order")
		})
	}, "on request [create:/order] 1 for 1.3s stop it with slowdisk+reset")
	assert.False(t, early)
	assert.True(t, late)
}

func TestTheRequestsOfARecoveryHaveSelectors(t *testing.T) {
	for recovery, parts := range map[string]string{"reconnected": "reset", "renewed": "reset+cut+expire"} {
		var results []bool
		under(t, func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				for range 8 {
					_, _, err := conn.Exists("/a")
					results = append(results, err == nil)
					time.Sleep(700 * time.Millisecond)
				}
			})
		}, "on reply [exists:/a] 2 for 200ms stop it with "+parts, "on request ["+recovery+":exists:/a] 1 reset it")
		assert.Equal(t, []bool{true, true}, results[:2], recovery)
		assert.Contains(t, results, false, recovery)
	}
}
