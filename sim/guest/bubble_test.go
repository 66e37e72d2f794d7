package guest_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// action is a kernel event that calls a function.
type action func()

func (a action) Fire(int32, uint64) { a() }

// A custom fault can wake a program through a channel, of which the driver knows nothing.
func TestAProgramWokenByAnEventRunsBeforeTheNext(t *testing.T) {
	for _, next := range []clock.Instant{second, 2 * second} {
		var order []string
		require.NoError(t, run(t, 1, func(w *world) {
			woken, ran := make(chan struct{}), make(chan string, 2)
			w.process().Start(func(p *guest.Process) {
				<-woken
				ran <- fmt.Sprint("program at ", p.Elapsed())
			})
			w.k.At(second, w.k.Register("wake", action(func() { close(woken) })), 0, 0)
			w.k.At(next, w.k.Register("next", action(func() { ran <- "next event" })), 0, 0)
			w.until(t, 3*second)
			order = []string{<-ran, <-ran}
		}))
		require.Equal(t, []string{"program at 1s", "next event"}, order, "next event at %v", next)
	}
}
