package hunt

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
)

func planOfOrder(t *testing.T, o trial.Order) (p *scenarios.Plan) {
	require.NoError(t, json.Unmarshal(o.Plan, &p))
	return p
}

func TestAFindingIsCompleteBeforeTheNextSeedBegins(t *testing.T) {
	bugs := []scriptedBug{{Seed: 1, Class: outcome.Bug, Needs: anyFault}, {Seed: 2, Class: outcome.Bug, Needs: anyFault}, {Seed: 3, Class: outcome.Bug, Needs: anyFault}}
	s := script{Kind: "in Go", Bugs: bugs, Seeds: 3, Workers: 1, KeepGoing: true}
	whole := s.play("", 0)
	require.Len(t, whole.found, 3)
	shrinksLast := func(o trial.Order) bool { return o.Purpose == trial.Shrink && planOfOrder(t, o).Seed == "3" }

	stopped := s.play(overdue, 1+slices.IndexFunc(whole.workers.orders, shrinksLast))
	require.NoError(t, stopped.err)
	var replayed []int
	for _, f := range stopped.found {
		replayed = append(replayed, min(1, f.Reproduced))
	}
	require.Equal(t, []int{1, 1, 0}, replayed)
}

func TestASeedBeginsWithItsSimpleRun(t *testing.T) {
	failing := script{Kind: "in Go", Bugs: []scriptedBug{{Seed: 1, Class: outcome.Bug, Needs: anyFault}}, Seeds: 1, Workers: 1}
	p := failing.play("", 0)
	require.Equal(t, 1, p.byPurpose[trial.Search.Name], "it has decided the seed")
	require.Zero(t, p.byPurpose[trial.Observe.Name])
	require.Len(t, p.found[0].Original.Faults, 1)
	require.Equal(t, patterns.Simple, p.found[0].Original.Faults[0].Pattern)

	failing.KeepGoing = true
	p = failing.play("", 0)
	require.Greater(t, p.byPurpose[trial.Search.Name], 1, "it hides no first run")
	require.Len(t, p.found[0].Original.Faults, 1)

	passing := script{Kind: "in Go", Seeds: 7, Workers: 1}.play("", 0)
	var simple []uint64
	for _, o := range passing.workers.orders {
		if o.Purpose != trial.Search {
			continue
		}
		if faults := planOfOrder(t, o).Faults; len(faults) > 0 && faults[0].Pattern == patterns.Simple {
			require.Len(t, faults, 1)
			simple = append(simple, o.Seed.Root)
		}
	}
	require.Equal(t, []uint64{1, 2, 3}, simple, "the test has neither kills nor pauses")
}
