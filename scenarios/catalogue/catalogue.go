package catalogue

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/recipes/naive"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
)

// Pair is a mistake and its cure, in the same world: a plan of the one is a plan of the other,
// but for the name of its scenario.
type Pair struct {
	naive.Mistake
	Naive, Fixed *scenarios.Scenario
}

// Recipes returns a scenario for each recipe, in the order of their names.
func Recipes() []*scenarios.Scenario {
	all := slices.Concat(lockRecipes(), orderRecipes(), electionRecipes(), groupRecipes(), barrierRecipes(), valueRecipes(), queueRecipes())
	sorting.Func(all, func(a, b *scenarios.Scenario) int { return strings.Compare(a.Name, b.Name) })
	return all
}

// Pairs returns a pair for each mistake of the catalogue, in its order.
func Pairs() []Pair {
	worlds := map[string]twins{}
	for _, family := range []map[string]twins{lockTwins(), orderTwins(), electionTwins(), groupTwins(), barrierTwins(), valueTwins(), queueTwins()} {
		maps.Copy(worlds, family)
	}
	var all []Pair
	for _, m := range naive.Catalogue() {
		t, ok := worlds[m.ID]
		if !ok {
			panic("catalogue: nobody runs mistake " + m.ID)
		}
		all = append(all, t.pair(m))
	}
	return all
}

// All returns the scenarios of recipes and mistakes.
func All() []*scenarios.Scenario {
	all := Recipes()
	for _, p := range Pairs() {
		all = append(all, p.Naive, p.Fixed)
	}
	return all
}

// twins is a world and the two programs that run in it.
type twins struct {
	world        *scenarios.Scenario
	naive, fixed *workloads.Program
}

func (t twins) pair(m naive.Mistake) Pair {
	of := func(name, summary string, p *workloads.Program) *scenarios.Scenario {
		s := *t.world
		s.Name, s.Summary, s.Program = name, summary, p
		if m.Policy != "" {
			policy, err := client.ParsePolicy(m.Policy)
			if err != nil {
				panic("catalogue: " + m.ID + ": " + err.Error())
			}
			s.Policies = []client.Policy{policy}
		}
		return &s
	}
	name := "naive-" + strings.ToLower(m.ID)
	return Pair{m, of(name, "naive recipe "+m.ID+": "+m.Name, t.naive), of(name+"-fixed", "the fix for naive recipe "+m.ID+": "+m.Name, t.fixed)}
}

// On returns the plan of one of the two for the other.
func (p Pair) On(plan *scenarios.Plan, s *scenarios.Scenario) *scenarios.Plan {
	moved := *plan
	moved.Scenario = s.Name
	return &moved
}

// draws is how a program's operations are drawn: count for each client, over a time.
type draws func(key rng.Key, client, count int, over time.Duration) []workloads.Op

// drawing returns how a world draws its operations.
func drawing(s *scenarios.Scenario, draw draws, count int) func(key rng.Key, client int) []workloads.Op {
	return func(key rng.Key, client int) []workloads.Op {
		return draw(key, client, count, s.Duration-4*time.Second) // clocks that a fault has held up come later to its end
	}
}

// world is three servers, and clients whose program uses a recipe under every fault that the
// service promises to survive.
func world(draw draws, count int, judges ...checkers.Checker) *scenarios.Scenario {
	s := scenarios.Servers()
	s.Policies, s.Outside, s.OldNodes = client.Policies(), true, true
	s.Faults.Acquires = true
	s.Ops = drawing(s, draw, count)
	s.Checkers = append(judges, judge.Live(), judge.Orphan())
	s.MinOps, s.Partial = 5, true
	return s
}

// recipe is a world in which a program uses a recipe.
func recipe(name string, in *scenarios.Scenario, p *workloads.Program) *scenarios.Scenario {
	s := *in
	s.Name, s.Program, s.Model = "recipe-"+name, p, models[name]
	s.Summary = fmt.Sprintf("three servers, three clients that use the recipe %s, with the retry policies of several libraries, under every fault", name)
	return &s
}
