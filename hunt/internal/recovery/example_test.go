package recovery_test

import (
	"os"

	"github.com/zoobreak/zoobreak/hunt/internal/recovery"
)

// Ten leaders crash, and one is cut off.
func ExampleTally() {
	t := recovery.Tally{}
	for i := range 10 {
		x := recovery.Outage{Cause: recovery.Crash, Leader: 256e6, Commit: 512e6, Sessions: 3}
		if i == 9 {
			x.Leader, x.Commit, x.Lost = 5120e6, 6144e6, 1
		}
		t.Add(x)
	}
	t.Add(recovery.Outage{Cause: recovery.CutOff, Leader: 2048e6, Commit: 2304e6})
	t.Write(os.Stdout)
	// Output:
	// seconds to the next leader  seconds to its first commit  sessions
	// leader lost by  times     p50    p90    p99    max     p50    p90    p99    max      kept
	// crash              10    0.26   0.26   5.12   5.12    0.51   0.51   6.14   6.14    96.7 %
	// partition           1    2.05   2.05   2.05   2.05    2.30   2.30   2.30   2.30         -
}
