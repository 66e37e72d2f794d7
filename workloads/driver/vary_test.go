package driver

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// writtenKeys returns, for each of 20 runs and each of its three clients, the keys of its writes from 2 s until some time.
func writtenKeys(t *testing.T, kind workload.Kind, until time.Duration, clauses ...string) (runs [20][3][]string) {
	const duration = 10 * time.Second
	c := &Config{Workload: workload.Workload{Kind: kind}, Times: workload.TimesFor(duration, time.Second, duration)}
	var faults []fault.Clause
	for _, text := range clauses {
		f, err := fault.Parse(text)
		require.NoError(t, err)
		faults = append(faults, f)
	}
	for seed := range runs {
		key := rng.New(uint64(seed))
		drawn := slices.Concat(c.Draw(key.Int(1), 1, duration), c.Draw(key.Int(2), 2, duration), c.Draw(key.Int(3), 3, duration))
		for _, op := range c.Vary(key, engine.Rules{}, drawn, faults, duration, time.Second) {
			require.NoError(t, c.Validate(op))
			if at := time.Duration(op.At); op.Do != workload.Read && 2*time.Second <= at && at < until {
				runs[seed][op.Client-1] = append(runs[seed][op.Client-1], choiceOf(op).Key)
			}
		}
	}
	return runs
}

func TestNothingOverwritesWhatAComebackMayLose(t *testing.T) {
	quiet := func(clauses ...string) (n int) {
		for _, keys := range writtenKeys(t, workload.Register, 5*time.Second, clauses...) {
			if assert.ObjectsAreEqual([3][]string{{"k1"}, {"k2"}, {"k3"}}, keys) {
				n++
			}
		}
		return n
	}
	assert.Greater(t, quiet("at 2s for 2s isolate leader+clients", "at 4s for 1s kill leader"), 10)
	assert.Zero(t, quiet("at 2s for 2s isolate leader+clients"), "a stale read needs further writes")
}

func TestManyWritesOvertakeARetry(t *testing.T) {
	surges := func(kind workload.Kind) (n int) {
		for _, keys := range writtenKeys(t, kind, 2500*time.Millisecond, "at 2s on replying 1 for 500ms cut client 1") {
			if all := slices.Concat(keys[:]...); len(keys[0]) == 1 && len(all) > 50 && len(slices.Compact(all)) == 1 {
				n++
			}
		}
		return n
	}
	assert.Greater(t, surges(workload.Register), 10)
	assert.Greater(t, surges(workload.Log), 10)
	assert.Zero(t, surges(workload.Jobs), "workers might not keep up")
}

func TestABriefDiskErrorMeetsWrites(t *testing.T) {
	met := 0
	for _, keys := range writtenKeys(t, workload.Register, 2020*time.Millisecond, "at 2s for 20ms failsync servers") {
		if len(slices.Concat(keys[:]...)) >= 3 {
			met++
		}
	}
	assert.Greater(t, met, 10)
}
