package outcome

import (
	"math/bits"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Spread is how the values of one thing that was measured are distributed: how often each occurred. Above
// 16 neighbours are counted together, under the greatest of them, so that it stays small however much is added.
type Spread map[int]int

// finest is up to where each value is counted by itself. From there on there are 8 classes up to twice as much.
const finest = 16

// classOf returns the greatest of the values that are counted together with one.
func classOf(value int) int {
	if value <= finest {
		return max(value, 0)
	}
	width := 1 << (bits.Len(uint(value-1)) - bits.Len(finest/2))
	return (value + width - 1) / width * width
}

// Add counts a value; one below 0 is 0.
func (s Spread) Add(value int) { s[classOf(value)]++ }

// Join adds what was measured elsewhere.
func (s Spread) Join(more Spread) {
	for value, n := range more { //tidy:order-free sums
		s[value] += n
	}
}

// Count returns how many values there are.
func (s Spread) Count() (n int) {
	for _, times := range s { //tidy:order-free a sum
		n += times
	}
	return n
}

// Within returns a value that so many percent of all do not exceed; 100 is for the greatest.
func (s Spread) Within(percent int) int {
	below, all := 0, s.Count()
	for _, value := range sorting.Keys(s) {
		if below += s[value]; below*100 >= all*percent {
			return value
		}
	}
	return 0
}
