package patterns

import "github.com/zoobreak/zoobreak/internal/lib/rng"

// habitsShare is how many first runs are repeated to see the habits come back, if nothing suggests that one has stopped.
var habitsShare = oneIn(2)

// AwaitsHabits reports whether a seed repeats the run of a pattern for that. The name is empty for its first run, which has the
// most faults. Only a long cut ends a loop that has a limit on its retries.
func AwaitsHabits(seed uint64, pattern string) bool {
	_, due := habitsShare.at(rng.New(0).Of("habits"), max(seed, 1)-1)
	return pattern == "" && due || pattern == longCut.Name
}
