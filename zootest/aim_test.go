package zootest

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestEachCaveatMeetsItsRequest(t *testing.T) {
	for _, c := range []struct {
		caveat, fault    string
		answered, exists bool
	}{
		{"lost request", "on request [#2] 2 reset it", false, false},
		{"lost reply", "on replying [#2] 1 reset it", false, true}, // the refusal does not count
		{"expiry", "on reply [create:/job-*] 2 expire it", true, false},
		{"cut off", "on reply [#2] 2 for 6s cut it", true, false},
		{"", "on request [#2] 2 for 1s cut it", true, true},
	} {
		out := under(t, func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				conn.Exists("/")
				conn.Create("/job-16", nil, zk.FlagEphemeral, nil) // refused: it has no ACL
				_, err := conn.Create("/job-17", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll))
				assert.Equal(t, c.answered, err == nil, c.fault)
				sleepUntil(p, 12*time.Second)
				exists, _, err := conn.Exists("/job-17")
				assert.NoError(t, err, c.fault)
				assert.Equal(t, c.exists, exists, c.fault)
			})
		}, c.fault)
		require.Empty(t, signaturesOf(out), c.fault)
		require.Equal(t, "create:/job-*", out.Faults[0].Request)
		require.NotEmpty(t, out.Aimed["create:/job-*"])
		for caveat, fired := range out.Aimed["create:/job-*"] {
			assert.Equal(t, caveat == c.caveat, fired == 1, "%s under %s", caveat, c.fault)
		}
	}
}

func TestFollowUpsAreSelectedByWhatLedToThem(t *testing.T) {
	for selector, wanted := range map[string]string{"withdrawal": "give up", "reaction": "react"} {
		var lost []string
		out := under(t, func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				remove := func(step, path string) {
					if conn.Delete(path, -1) != nil {
						lost = append(lost, step)
						time.Sleep(2 * time.Second)
					}
				}
				for _, path := range []string{"/job", "/ahead", "/held"} {
					conn.Create(path, nil, 0, anybody)
				}
				remove("release", "/held")
				conn.Create("/waiting", nil, 0, anybody)
				_, _, gone, _ := conn.ExistsW("/ahead")
				remove("give up", "/waiting")
				remove("notify", "/ahead")
				<-gone
				remove("react", "/job")
			})
		}, "on request ["+selector+"] 1 reset it")
		assert.Equal(t, []string{wanted}, lost)
		assert.Equal(t, selector, out.Faults[0].Request, "shrinking must keep the selector")
	}
}

func TestAHolderIsHitLateInItsTerm(t *testing.T) {
	out := underIn(t, World{Servers: 1, Clients: 2, Duration: 2 * time.Second}, locking(briefly), "on holding 1 expire it")
	grants := slices.DeleteFunc(slices.Clone(out.History.Ops), func(op history.Op) bool { return op.Kind != history.Acquire })
	slices.SortFunc(grants, func(a, b history.Op) int { return cmp.Compare(a.Return, b.Return) })
	hit := out.History.FaultSpans()[0].On
	assert.Equal(t, []int{grants[1].Client}, hit.Hosts.Clients, "the first term shows how long one is")
	assert.InDelta(t, 225, hit.At.Sub(grants[1].ReturnAt).Milliseconds(), 5)
	assert.Equal(t, 1, out.Aimed["holder"]["expiry"])
}

func TestPlacesInALineNeedNoDeclarations(t *testing.T) {
	out := underIn(t, World{Servers: 1, Duration: 3 * time.Second}, func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			time.Sleep(time.Duration(p.Index()) * 100 * time.Millisecond)
			inTurn(p, conn, "/line", func(string, int64, <-chan zk.Event) { time.Sleep(2 * time.Second) })
		})
	}, "on waiting 1 expire it", "on holding 1 expire it")
	assert.Equal(t, []int{1}, out.History.FaultSpans()[1].On.Hosts.Clients)
	assert.Equal(t, []int{2}, out.History.FaultSpans()[0].On.Hosts.Clients)
	assert.Equal(t, 1, out.Aimed["waiter"]["expiry"])
}

func TestAShortHuntLosesAnUpdateUnderAnyName(t *testing.T) {
	for _, name := range []string{"orders", "mail", "backup"} {
		s, lost := scenario(name, World{}.orDefault(), locking(incrementing)), false
		for seed := uint64(1); seed <= fewSeeds && !lost; seed++ {
			out, _ := scenarios.Run(s, s.Draw(seed), scenarios.Options{})
			lost = slices.Contains(rulesBroken(out), "ME-effect")
		}
		assert.True(t, lost, name)
	}
}
