package recorded

import "github.com/zoobreak/zoobreak/clock"

// LastWrite is the last write of a class of ZooKeeper requests that succeeded in a run.
type LastWrite struct {
	Selector string     // of the class, for a fault
	At       clock.Span // when it was sent, counted as the times of faults are
}
