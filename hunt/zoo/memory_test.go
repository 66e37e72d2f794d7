package zoo

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/scenarios"
)

// servers answer as if some switches were on the way of every run.
type servers struct {
	lab.Workers
	asked []string
	runs  int
}

func (s *servers) Carry(trial.Order) (trial.Result, error) {
	s.runs++
	return trial.Result{Answer: trial.Answer{Outcome: &outcome.Outcome{Events: uint64(s.runs)}, CPU: 7, Asked: s.asked}}, nil
}

func TestOneRunIsForAllBugsThatItCannotShow(t *testing.T) {
	s := &servers{asked: []string{"a"}}
	m := newMemory(s)
	ask := func(plan, bug string) uint64 {
		a, err := m.Carry(trial.Order{Trial: trial.New("", trial.Source{Plan: []byte(plan), Bugs: []string{bug}}, 0).For(trial.Search)})
		require.NoError(t, err)
		require.EqualValues(t, 7, a.CPU, "it costs what it would have cost")
		return a.Outcome.Events
	}
	require.EqualValues(t, 1, ask("p", "a"), "a run with a bug says nothing about one without")
	require.EqualValues(t, 2, ask("p", "b"))
	require.EqualValues(t, 2, ask("p", "c"), "it is the same run")
	require.EqualValues(t, 3, ask("p", "a"))
	require.EqualValues(t, 4, ask("q", "c"), "it is another plan")
}

// What the memory counts on: a bug whose switch no server comes to changes nothing.
func TestABugThatNobodyComesToChangesNothing(t *testing.T) {
	s := scenarios.Servers()
	p, asked := s.Draw(1), map[string]bool{}
	without, _ := scenarios.Run(s, p, scenarios.Options{Asked: asked})
	require.True(t, asked[string(bugs.AckBeforeSync)])
	looked := 0
	for _, i := range bugs.All() {
		if asked[string(i.Bug)] {
			continue
		}
		p.Bugs = []string{string(i.Bug)}
		if with, _ := scenarios.Run(s, p, scenarios.Options{}); with.Digest != without.Digest {
			t.Errorf("%s changes the run", i.Bug)
		}
		looked++
		if looked == 10 {
			break
		}
	}
	require.Equal(t, 10, looked)
}
