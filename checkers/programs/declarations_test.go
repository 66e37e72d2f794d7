package programs_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/wire"
)

func (s *script) view(data string) { s.tell(1, history.DeclaredData, "/c", &history.Guest{Data: data}) }

func (s *script) viewChildren(names ...string) {
	s.tell(1, history.DeclaredChildren, "/c", &history.Guest{Children: names})
}

// staleView has client 1 miss the second value of /c.
func staleView() *script {
	s := begin()
	s.change("/c", 0, "old")
	s.view("old")
	s.change("/c", 0, "new")
	return s
}

func TestViewConverges(t *testing.T) {
	s := staleView().heal()
	require.False(t, programs.DeclarationsHold(&s.log))
	s.settle()
	s.finds(t, "view-converges: stale data")

	for name, then := range map[string]func(s *script){
		"it catches up":    func(s *script) { s.view("new") },
		"it retracts":      func(s *script) { s.tell(1, history.Retracted, "/c", nil) },
		"it returns":       func(s *script) { s.tell(1, history.Returned, "", nil) },
		"it is killed":     func(s *script) { s.tell(1, history.ClientStopped, "", nil) },
		"the data go back": func(s *script) { s.fact(history.Fact{Kind: history.Restored, Server: 1, Zxid: 1, Hash: 1}) },
	} {
		s := staleView().heal()
		then(s)
		require.True(t, programs.DeclarationsHold(&s.log), name)
		s.settle()
		s.finds(t)
	}
}

func TestAViewOfAnUnseenStoreIsNoFinding(t *testing.T) {
	s := &script{}
	s.fact(history.Fact{Kind: history.Started, Server: 1, Client: history.ServerAsClient(1)})
	s.view("blue")
	s.heal().settle()
	got := programs.Declarations().Check(&s.log)
	require.Empty(t, got.Findings)
	require.Equal(t, outcome.Unknown, got.Verdict)
}

func TestTheEvidenceOfAStaleViewHasTheFirstMissedChange(t *testing.T) {
	s := staleView()
	missed := s.log.Facts[len(s.log.Facts)-1].Seq
	s.change("/c", 0, "newer")
	s.change("/c", 0, "newest")
	s.heal().settle()
	require.Contains(t, (&outcome.Outcome{Checks: s.checks(t)}).Findings()[0].Evidence, missed)
}

func TestAViewMayLagANodeThatStillChanges(t *testing.T) {
	s := staleView().heal()
	s.view("new")
	s.at(end-time.Second).change("/c", 0, "newer")
	s.settle()
	s.finds(t)
}

func TestAViewThatCyclesThroughStaleValues(t *testing.T) {
	play := func(written, shown string) *script {
		s := begin()
		for _, value := range written {
			s.change("/c", 0, string(value))
		}
		s.view("a")
		s.heal().at(end - time.Second)
		for _, value := range shown {
			s.view(string(value))
		}
		s.settle()
		return s
	}
	play("abc", "baba").finds(t, "view-converges: stale data")
	play("ababac", "baba").finds(t) // a backlog
	play("abc", "bacba").finds(t)   // it was true in between
}

func TestViewOfChildren(t *testing.T) {
	s := begin()
	s.change("/c/a", 0, "")
	s.change("/c/a/below", 0, "")
	s.change("/c/b", 0, "")
	s.change("/cc", 0, "")
	s.viewChildren("a", "b")
	require.True(t, programs.DeclarationsHold(&s.log))
	s.change("/c/b", 0)
	s.heal().settle()
	s.finds(t, "view-converges: stale children; an extra child")
}

func TestAViewThatLacksAChildDiffersFromOneWithAnExtraChild(t *testing.T) {
	for want, shown := range map[string][]string{"a missing child": {"a"}, "an extra child": {"a", "gone"}} {
		s := begin()
		s.change("/c/a", 0, "")
		s.change("/c/b", 0, "")
		s.change("/c/gone", 0, "")
		s.viewChildren(shown...)
		s.change("/c/gone", 0)
		s.heal().settle()
		const released = "view-converges: stale children"
		s.finds(t, released+"; "+want)
		require.True(t, outcome.Matches(released, programs.ViewConverges, released+"; "+want))
	}
}

func TestEachChildOfABusyDirectoryIsJudged(t *testing.T) {
	// In each second after the faults one child replaces another. Shown returns the view after that.
	findings := func(shown func(second int, current string) []string) []outcome.Finding {
		s := begin()
		s.change("/c/gone", 0, "")
		s.viewChildren("gone")
		s.change("/c/gone", 0)
		s.change("/c/kept", 0, "")
		s.change("/c/10", 0, "")
		s.heal()
		for second := 11; second < 22; second++ {
			s.at(time.Duration(second)*time.Second).change(wire.Path(fmt.Sprint("/c/", second-1)), 0)
			s.change(wire.Path(fmt.Sprint("/c/", second)), 0, "")
			s.viewChildren(shown(second, fmt.Sprint(second))...)
		}
		s.settle()
		return (&outcome.Outcome{Checks: s.checks(t)}).Findings()
	}
	ghost := findings(func(_ int, current string) []string { return []string{current, "gone", "kept"} })
	require.Len(t, ghost, 1)
	require.Contains(t, ghost[0].Message, "still sees /c/gone")
	missing := findings(func(_ int, current string) []string { return []string{current} })
	require.Len(t, missing, 1)
	require.Contains(t, missing[0].Message, "still does not see /c/kept")
	require.Empty(t, findings(func(second int, _ string) []string { return []string{fmt.Sprint(second - 1), "kept"} }), "it only lags")

	withGrace := func(second int, _ string) (children []string) {
		for child := max(10, second-7); child <= second; child++ {
			children = append(children, fmt.Sprint(child))
		}
		return append(children, "kept")
	}
	require.Empty(t, findings(withGrace), "it keeps each removed child for a while")
}

func TestAViewOfChildrenMayWorkOffABacklog(t *testing.T) {
	s := begin()
	s.viewChildren()
	for _, child := range []wire.Path{"/c/a", "/c/b", "/c/c"} {
		s.change(child, 0, "")
	}
	s.heal().at(end - 2*time.Second).viewChildren("a")
	s.at(end-time.Second).viewChildren("a", "b")
	s.settle()
	s.finds(t)
}

func TestViewExisted(t *testing.T) {
	s := staleView()
	s.view("invented")
	s.viewChildren("nobody")
	s.finds(t, "view-existed: data that the node never had", "view-existed: a child that never existed")

	s.fact(history.Fact{Kind: history.Restored, Server: 1, Zxid: 9, Hash: 9})
	s.heal().settle()
	s.finds(t) // transactions that no server reported may have written anything
}

func TestStaleViewDuringASlowHandshakeIsKnown(t *testing.T) {
	s := staleView()
	s.send(1, history.Op{Name: history.Handshake}, history.Pending)
	s.heal().settle()
	s.finds(t)
	require.Equal(t, 1, s.knownDefects(t))
}

func TestRegisteredOnce(t *testing.T) {
	expires := func(again ...func(s *script)) *script {
		s := begin()
		s.change("/svc/0", 1, "")
		s.change("/svc/1", 2, "")
		s.tell(1, history.DeclaredRegistered, "/svc", nil)
		s.change("/svc/0", 1)
		s.connect(1, 3)
		for _, do := range again {
			do(s)
		}
		s.heal().settle()
		return s
	}
	once, twice := func(s *script) { s.change("/svc/2", 3, "") }, func(s *script) { s.change("/svc/3", 3, "") }
	expires().finds(t, "registered-once: not registered")
	expires(once).finds(t)
	expires(once, twice).finds(t, "registered-once: registered more than once")
}

func TestLeaderNotified(t *testing.T) {
	deposed := func(then func(s *script)) *script {
		s := begin()
		s.change("/e/0", 1, "")
		s.tell(1, history.DeclaredLeader, "/e", nil)
		s.change("/e/0", 1)
		s.change("/e/1", 2, "")
		s.tell(2, history.DeclaredLeader, "/e", nil)
		then(s.heal())
		s.settle()
		return s
	}
	deposed(func(*script) {}).finds(t, "leader-notified: its node is gone")
	deposed(func(s *script) { s.change("/e/2", 1, "") }).finds(t, "leader-notified: two leaders")
	deposed(func(s *script) { s.tell(1, history.DeclaredNotLeader, "/e", nil) }).finds(t)
}

// A service without ZooKeeper's facts reports the true state itself.
func TestViewOfAnotherService(t *testing.T) {
	s := &script{}
	s.view("old") // before the report of it
	s.tell(0, history.NodeChanged, "/c", &history.Guest{Data: "old"})
	s.tell(0, history.NodeChanged, "/c", &history.Guest{Data: "new"})
	s.settle()
	s.finds(t, "view-converges: stale data")
}

func TestTheStateThatAServiceReportsOutlivesItsLeader(t *testing.T) {
	s := &script{}
	s.tell(0, history.NodeChanged, "/c", &history.Guest{Data: "constant"})
	s.view("constant")
	s.fact(history.Fact{Kind: history.Established, Server: 2})
	s.settle()
	s.finds(t)
}
