package zootest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

var twoRivals = World{Clients: 2, Duration: 4 * time.Second}

const quietAtWatch = "on racing [+watch] 2 for 2s quietend it"

func firstRace(out *outcome.Outcome) *recorded.Race { return out.History.FaultSpans()[0].On.Hosts.Race }

func sleepOn(p *Process, watch <-chan zk.Event) {
	select {
	case <-watch:
	case <-p.Context().Done():
	}
}

// inbox has a consumer that lists, and then watches. Unless it is careful, it ignores the second list. The producer never stops.
func inbox(careful bool) func(*Process) {
	consume := func(p *Process, conn *zk.Conn) {
		items, _, _ := conn.Children("/inbox")
		for _, item := range items {
			p.Processed("mail", item)
			conn.Delete("/inbox/"+item, -1)
		}
		if items, _, watch, err := conn.ChildrenW("/inbox"); err == nil && (len(items) == 0 || !careful) {
			sleepOn(p, watch)
		}
	}
	return func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			conn.Create("/inbox", nil, 0, zk.WorldACL(zk.PermAll))
			for p.Index() == 1 && p.Running() {
				consume(p, conn)
			}
			for i := 0; p.Running(); i++ {
				time.Sleep(300 * time.Millisecond)
				item := fmt.Sprint("m", i)
				p.Enqueuing("mail", item)
				conn.Create("/inbox/"+item, nil, 0, zk.WorldACL(zk.PermAll))
				p.Enqueued("mail", item)
			}
		})
	}
}

func TestOnlyAQuietEndShowsALostWakeUp(t *testing.T) {
	held := underIn(t, twoRivals, inbox(false), "on racing [+watch] 2 for 2s hold it")
	assert.Empty(t, rulesBroken(held), "the next item wakes the consumer")
	assert.Equal(t, 1, held.Orders["create:/inbox/*"]["getChildren2+watch:/inbox"])

	quiet := underIn(t, twoRivals, inbox(false), quietAtWatch)
	assert.Equal(t, []string{"item-processed"}, rulesBroken(quiet))
	assert.Contains(t, fmt.Sprint(reports.Events(reports.Finding{Outcome: quiet})),
		"between client A's getChildren and its getChildren+watch /inbox, client B created /inbox/m1")

	careful := underIn(t, twoRivals, inbox(true), quietAtWatch)
	assert.Equal(t, outcome.Pass, careful.Verdict)
	assert.False(t, firstRace(careful).Missed)
}

// deadlineInbox is inbox with deadlines in place of a declared queue, and with so many items.
func deadlineInbox(careful bool, items int) func(*Process) {
	return pacedInbox(careful, items, time.Second)
}

func pacedInbox(careful bool, items int, pause time.Duration) func(*Process) {
	consume := func(p *Process, conn *zk.Conn) {
		names, _, _ := conn.Children("/inbox")
		for _, name := range names {
			p.Happened("read", name)
			conn.Delete("/inbox/"+name, -1)
		}
		if names, _, watch, err := conn.ChildrenW("/inbox"); err == nil && (len(names) == 0 || !careful) {
			sleepOn(p, watch)
		}
	}
	return func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			conn.Create("/inbox", nil, 0, anybody)
			for p.Index() == 1 && p.Running() {
				consume(p, conn)
			}
			for i := 0; i < items && p.Running(); i++ {
				time.Sleep(pause)
				p.Within("read", fmt.Sprint(i), time.Second)
				conn.Create(fmt.Sprint("/inbox/", i), nil, 0, anybody)
			}
		})
	}
}

func TestAQuietEndWaitsForALoadThatEnds(t *testing.T) {
	assert.Equal(t, []string{"within"}, rulesBroken(underIn(t, twoRivals, deadlineInbox(false, 8), "on racing [late+watch] 2 for 2s quietend it")))
	assert.Equal(t, outcome.Pass, underIn(t, twoRivals, deadlineInbox(true, 8), quietAtWatch).Verdict)

	endless := underIn(t, twoRivals, deadlineInbox(false, 1000), quietAtWatch)
	holds := endless.History.FaultSpans()
	assert.True(t, holds[len(holds)-1].On.Hosts.Race.Missed, "the rivals are stopped after all")
	assert.Empty(t, rulesBroken(endless))
}

func TestAProgramMayNeedItsRivals(t *testing.T) {
	out := underIn(t, twoRivals, func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			for round := 0; round < 5 && p.Running(); round++ {
				time.Sleep(time.Duration(p.Index()) * 100 * time.Millisecond)
				conn.Create(fmt.Sprint("/r", round, "-", p.Index()), nil, 0, zk.WorldACL(zk.PermAll))
				if there, _, watch, _ := conn.ExistsW(fmt.Sprint("/r", round, "-", 3-p.Index())); !there {
					<-watch
				}
			}
		})
	}, "on racing [+watch] 1 for 2s quietend it")
	assert.Empty(t, rulesBroken(out))
	require.Len(t, out.Warnings, 1)
	assert.Equal(t, "program-stuck", out.Warnings[0].Rule)
}

func TestAQuietEndStopsTheWriter(t *testing.T) {
	s := scenario("config", World{Clients: 1}.orDefault(), func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			for p.Running() {
				data, _, _ := conn.Get("/config")
				p.View("/config", data)
				_, _, watch, _ := conn.ExistsW("/config")
				sleepOn(p, watch)
			}
		})
	})
	s.GuestChecks.Writes = []scenarios.Write{{Path: "/config"}}
	plans := secondPlans(s, "quiet-end")
	require.Len(t, plans, 7)
	out, _ := scenarios.Run(s, plans[0], scenarios.Options{History: true})
	assert.Equal(t, []string{"view-converges"}, rulesBroken(out))
	assert.True(t, firstRace(out).Missed)
}

func TestTheDepartureOfARivalIsAChange(t *testing.T) {
	out := underIn(t, twoRivals, func(p *Process) {
		conn, _, _ := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		defer conn.Close()
		time.Sleep(time.Duration(p.Index()) * 100 * time.Millisecond)
		for p.Running() {
			if _, err := conn.Create("/leader", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err == nil {
				<-p.Context().Done()
				return
			}
			there, _, watch, err := conn.ExistsW("/leader")
			assert.NoError(t, err, "the hold ends before the read timeout")
			assert.False(t, there)
			sleepOn(p, watch)
		}
	}, "on racing [+watch] 1 for 3s quietend it")
	assert.Equal(t, "delete", firstRace(out).Rival.Op)
	assert.True(t, firstRace(out).Missed)
}

func TestALaggingFollowerServesAStaleRead(t *testing.T) {
	var stale [4]bool
	underIn(t, World{Clients: 3, Duration: 3 * time.Second}, func(p *Process) {
		conn, _, _ := zk.Connect(p.Servers()[p.Index()-1:p.Index()], 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		defer conn.Close()
		sleepUntil(p, time.Second)
		if p.Index() == 1 {
			conn.Create("/new", nil, 0, zk.WorldACL(zk.PermAll))
		}
		sleepUntil(p, 1200*time.Millisecond)
		there, _, _ := conn.Exists("/new")
		stale[p.Index()] = !there
		conn.Sync("/new")
		there, _, _ = conn.Exists("/new")
		assert.True(t, there)
	}, "on outdated 1 for 1s stall it stage commit")
	assert.Contains(t, stale[2:], true)
}

func TestAHolderIsCutOffUntilAnotherTakesOver(t *testing.T) {
	lasts := func(rivalWaits time.Duration) time.Duration {
		out := underIn(t, World{Clients: 2, Duration: 2 * time.Second}, func(p *Process) {
			withSession(p, func(*zk.Conn) {
				if p.Index() == 2 {
					time.Sleep(time.Second)
					p.Leading("/other")
					time.Sleep(rivalWaits - time.Second)
				}
				p.Leading("/jobs")
			})
		}, "on acquire 1 for 15s until takeover cut it")
		cut := out.History.FaultSpans()[0]
		healed := slices.IndexFunc(out.History.Facts, func(f history.Fact) bool { return f.Kind == history.Healed })
		assert.Greater(t, out.History.Facts[healed].At, cut.End(), "the holder has time to return")
		return cut.End().Sub(cut.On.At).Round(time.Second)
	}
	assert.Equal(t, 9*time.Second, lasts(9*time.Second))
	assert.Equal(t, 15*time.Second, lasts(20*time.Second))
}
