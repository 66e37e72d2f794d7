//go:build zoobreak_exact

package exact_test

import (
	"math/rand/v2"
	"reflect"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/guest"
)

// fragment leaves holes among the channels that it returns, so that new ones get addresses in no particular order.
func fragment() []chan time.Time {
	kept := make([]chan time.Time, 20_000)
	for i := range kept {
		kept[i] = make(chan time.Time, 1)
	}
	for range 2 {
		for range 200 {
			kept[rand.IntN(len(kept))] = nil
		}
		runtime.GC()
	}
	return kept
}

func TestASelectOverTimersDoesNotDependOnTheirAddresses(t *testing.T) {
	s := calm(1, func(p *guest.Process) {
		for range 20 {
			cases := make([]reflect.SelectCase, 100)
			for i := range cases {
				cases[i] = reflect.SelectCase{Dir: reflect.SelectRecv, Chan: reflect.ValueOf(time.After(time.Millisecond))}
			}
			first, _, _ := reflect.Select(cases)
			p.Printf("%d", first)
		}
	})
	want := digestOf(s, s.Draw(1))
	for range 3 {
		kept := fragment()
		require.Equal(t, want, digestOf(s, s.Draw(1)))
		runtime.KeepAlive(kept)
	}
}
