//go:build zoobreak_exact && go1.28

package exact_test

import (
	"maps"
	"runtime"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/guest"
)

func init() {
	pollers["sync.Counter"] = func() (func() bool, func()) {
		var n sync.Counter[int64]
		return func() bool { return n.Value() > 0 }, func() { n.Add(1) }
	}
}

// sharedCounter locks mutexes at its first use, which only the first run of a process sees.
var sharedCounter sync.Counter[int64]

func TestCountersAndGrownMapsAreDeterministic(t *testing.T) {
	program := func(p *guest.Process) {
		var sum sync.Counter[float64]
		var all sync.WaitGroup
		byAddress := map[*int]int{}
		for i := range 40 {
			all.Go(func() {
				sharedCounter.Add(1)
				sum.Add(1 / float64(i+1))
				byAddress[new(int)] = i
				maps.Grow(byAddress, 10*i)
			})
		}
		all.Wait()
		for _, i := range byAddress {
			p.Printf("%d %b", i, sum.Value())
		}
	}
	want, _ := poll(t, "random-fine", program)
	for range 3 {
		kept := fragment()
		got, _ := poll(t, "random-fine", program)
		require.Equal(t, want.Digest, got.Digest)
		runtime.KeepAlive(kept)
	}
}
