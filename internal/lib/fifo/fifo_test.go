package fifo_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/internal/lib/fifo"
)

func TestAQueueIsASliceWithTwoEnds(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var q fifo.Queue[int]
		var model []int
		next := 0
		t.Repeat(map[string]func(*rapid.T){
			"push": func(t *rapid.T) {
				for range rapid.IntRange(1, 5).Draw(t, "many") {
					next++
					fifo.Push(&q, next)
					model = append(model, next)
				}
			},
			"pop": func(t *rapid.T) {
				if len(model) == 0 {
					t.Skip()
				}
				require.Equal(t, model[0], *fifo.First(&q))
				require.Equal(t, model[0], fifo.Pop(&q))
				model = model[1:]
			},
			"": func(t *rapid.T) { require.Equal(t, len(model), fifo.Len(&q)) },
		})
	})
}

// A queue that stays short takes no memory, however much goes through it.
func TestMemoryIsUsedAgain(t *testing.T) {
	var q fifo.Queue[[100]byte]
	for range 4 {
		fifo.Push(&q, [100]byte{})
	}
	require.Zero(t, testing.AllocsPerRun(1000, func() {
		fifo.Push(&q, [100]byte{})
		fifo.Pop(&q)
	}))
}
