//go:build zoobreak_exact

package exact_test

import (
	"os"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/guest"
)

// These tests are about behavior that differs between the stock runtimes of the tested releases.

// Go 1.28 yields there, also to a writer outside the bubble, which arrives in real time.
func TestTheLastReaderDoesNotYieldToAWriter(t *testing.T) {
	var order []string
	poll(t, "fifo", func(*guest.Process) {
		var mu sync.RWMutex
		var writer sync.WaitGroup
		mu.RLock()
		writer.Go(func() {
			mu.Lock()
			defer mu.Unlock()
			order = append(order, "writer")
		})
		time.Sleep(time.Millisecond)
		mu.RUnlock()
		order = append(order, "reader")
		writer.Wait()
	})
	require.Equal(t, []string{"reader", "writer"}, order)
}

//go:noinline
func atDepth(frames int, f func()) {
	if frames == 0 {
		f()
		return
	}
	atDepth(frames-1, f)
}

// Go 1.28 passes a short path on the stack, which moves if it grows in the hook for system calls.
func TestAPathSurvivesAGrowingStack(t *testing.T) {
	var failures []error
	stat := func() {
		for _, path := range []string{"/dev/null", "/proc/self/stat"} { // a real file and a simulated one
			if _, err := os.Stat(path); err != nil {
				failures = append(failures, err)
			}
		}
	}
	poll(t, "fifo", func(*guest.Process) {
		for frames := 0; frames < 5000; frames += 5 { // beyond the largest stack that a goroutine can inherit
			var done sync.WaitGroup
			done.Go(func() { atDepth(frames, stat) })
			done.Wait()
		}
	})
	require.Empty(t, failures)
}
