package scenarios_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios"
)

func TestADeadlockOfTheLibraryMakesNoListedCheckerVacuous(t *testing.T) {
	s := scenarios.Servers()
	s.Checkers = append(s.Checkers, programs.Waiters())
	p := s.Draw(1)
	saved, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	require.Equal(t, outcome.Vacuous, saved.Verdict, "nobody waits for a lock")

	const zk, client, last = "github.com/go-zookeeper/zk", 99, 1 << 40
	loop := &history.Group{Count: 1, State: "chan send", Stack: []history.Site{{Function: zk + ".(*Conn).flushRequests", Package: zk}}}
	log := saved.History
	log.Ops = append(log.Ops, history.Op{Client: client, Kind: history.Wire, Name: "auth", Call: last})
	log.Facts = append(log.Facts,
		history.Fact{Seq: last + 1, Kind: history.Census, Guest: &history.Guest{}},
		history.Fact{Seq: last + 2, Kind: history.Blocked, Client: client, Guest: &history.Guest{Group: loop}})
	out := scenarios.Recheck(s, p, saved)
	require.Equal(t, outcome.Pass, out.Verdict, out.Reason)
	require.Len(t, out.Unchecked, 1)
	require.Equal(t, "waiters", out.Unchecked[0].Name)
}
