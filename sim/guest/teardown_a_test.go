//go:build !zoobreak_exact

package guest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/guest"
)

// A goroutine outside the bubble starts as the program's last one ends, so the process keeps its number of goroutines.
func TestTeardownNoticesAnEndThatAnotherGoroutineHides(t *testing.T) {
	start, started, done := make(chan struct{}), make(chan struct{}), make(chan struct{})
	defer close(done)
	go func() {
		<-start
		go func() { <-done }()
		close(started)
		<-done
	}()
	require.NoError(t, run(t, 1, func(w *world) {
		w.process().Start(func(*guest.Process) {
			go func() {
				time.Sleep(time.Minute)
				close(start)
				<-started
			}()
		})
		w.until(t, second)
		require.True(t, w.b.Teardown())
	}))
}
