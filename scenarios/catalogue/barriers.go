package catalogue

import (
	"context"

	judge "github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/recipes"
	"github.com/zoobreak/zoobreak/recipes/naive"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/drill"
)

func phases() *scenarios.Scenario { return world(drill.DrawPhases, 10, judge.Phase()) }

func gate(c client.Client, path client.Path) drill.Gate { return recipes.NewBarrier(c, path) }

var doubleBarrier = doubleBarrierOf(drill.Party)

func doubleBarrierOf(party int) drill.Meet {
	return func(c client.Client, dir client.Path) func(context.Context, int) (func(context.Context) error, error) {
		b := recipes.NewDoubleBarrier(c, dir, party)
		return func(ctx context.Context, round int) (func(context.Context) error, error) {
			m, err := b.Enter(ctx, round)
			if err != nil {
				return nil, err
			}
			return m.Leave, nil
		}
	}
}

func barrierRecipes() []*scenarios.Scenario {
	return []*scenarios.Scenario{
		recipe("barrier", world(drill.DrawGates, 16, judge.Gate()), drill.Gates(gate)),
		recipe("double-barrier", phases(), drill.Phases(doubleBarrier)),
	}
}

// meet is how a naive double barrier is used.
func meet(enter func(ctx context.Context, c client.Client, dir client.Path, round, size int) (func(context.Context) error, error)) *workloads.Program {
	return drill.Phases(func(c client.Client, dir client.Path) func(context.Context, int) (func(context.Context) error, error) {
		return func(ctx context.Context, round int) (func(context.Context) error, error) {
			return enter(ctx, c, dir, round, drill.Party)
		}
	})
}

// admission lets in as many as a semaphore has permits.
func admission(c client.Client, dir client.Path) func(context.Context) (*drill.Held, error) {
	a := naive.NewAdmission(c, dir, permits)
	return func(ctx context.Context) (*drill.Held, error) {
		node, err := a.Enter(ctx)
		if err != nil {
			return nil, err
		}
		return &drill.Held{
			Release: func(ctx context.Context) error { return a.Leave(ctx, node) },
			Guard:   []client.Op{client.Check(node, client.AnyVersion)},
		}, nil
	}
}

func barrierTwins() map[string]twins {
	right := drill.Phases(doubleBarrier)
	return map[string]twins{
		"B27": {phases(), meet(naive.EnterAtPulse), right},
		"B54": {phases(), meet(naive.EnterCountingAll), right},
		"B55": {phases(), meet(naive.EnterIfReady), right},
		"B56": {phases(), meet(naive.EnterByCount), right},
		"B58": {phases(), meet(naive.EnterAndLeaveTogether), right},
		"B59": {phases(), meet(naive.EnterOrForget), right},
		"B60": {visits(), drill.Visits(admission), drill.Visits(semaphore)},
	}
}
