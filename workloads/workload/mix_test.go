package workload

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
)

// lateWrites returns what each of many runs makes of a write of the last key, long after its only fault.
func lateWrites(w Workload, rules engine.Rules) (all [][]Choice) {
	run := Run{Workload: w, Times: Times{Timeout: time.Second}, State: &State{Rules: rules}}
	for seed := range uint64(64) {
		mix := run.DrawMix(rng.New(seed), []time.Duration{time.Second})
		all = append(all, mix.Apply(Choice{Write, "k3"}, 9*time.Second, rand.New(rand.NewPCG(1, 1))))
	}
	return all
}

func TestSomeRunsStopOverwritingAKey(t *testing.T) {
	swapping := lateWrites(Workload{Kind: Register, CompareAndSet: true}, engine.Rules{})
	assert.Contains(t, swapping, []Choice{{Write, "k3"}})
	assert.Contains(t, swapping, []Choice{{CompareAndSet, "k3"}})

	plain := lateWrites(Workload{Kind: Register}, engine.Rules{})
	assert.Contains(t, plain, []Choice{{Read, "k3"}, {Write, "k3"}})
	assert.Contains(t, plain, []Choice{{Read, "k1"}, {Write, "k1"}})
	assert.NotContains(t, plain, []Choice{{CompareAndSet, "k3"}}, "the driver has no such call")
}

func TestSomeRunsWriteOnlyInBursts(t *testing.T) {
	assert.Contains(t, lateWrites(Workload{Kind: Register}, engine.Rules{}), []Choice{{Read, "k3"}})

	mix, r := Mix{bursts: []period{{time.Second, 2 * time.Second}}}, rand.New(rand.NewPCG(1, 1))
	write := Choice{Write, "k3"}
	for range 50 {
		assert.Equal(t, []Choice{write}, mix.Apply(write, time.Second, r))
		assert.NotContains(t, mix.Apply(write, 2*time.Second, r), write)
	}
}

func TestStoredPlansHaveNoMix(t *testing.T) {
	for _, choices := range lateWrites(Workload{Kind: Register, CompareAndSet: true}, engine.For(6)) {
		assert.Equal(t, []Choice{{Write, "k3"}}, choices)
	}
}
