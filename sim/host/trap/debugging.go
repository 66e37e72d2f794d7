package trap

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Debugging is how zoobreak's commands watch and stop a run of real processes.
type Debugging struct {
	// Print, if set, gets each line of output when it is written.
	Print func(history.OutputLine)
	// Sites adds the call sites of Java and Python to the history. It is slow, and uses no snapshot.
	Sites bool
	// StopAt, if set, ends the run before anything happens at that time. Stopped then gets the hosts of real processes.
	StopAt  clock.Instant
	Stopped func([]Host)
}
