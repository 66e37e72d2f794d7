package reports

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
)

// flowText describes a fact of a barrier or a queue. It returns "" for any other.
func flowText(f *history.Fact, path string) string {
	switch f.Kind {
	case history.DeclaredArrived:
		return fmt.Sprintf("arrives at the barrier %s, which waits for %d", path, f.Guest.Parties)
	case history.DeclaredPassed:
		return "passes the barrier " + path
	case history.DeclaredLeaving:
		return "begins to leave the barrier " + path
	case history.DeclaredLeft:
		return "has left the barrier " + path
	case history.DeclaredEnqueuing:
		return fmt.Sprintf("begins to put %s into %s", name(f.Guest.Content()), path)
	case history.DeclaredEnqueued:
		return fmt.Sprintf("has put %s into %s", name(f.Guest.Content()), path)
	case history.DeclaredProcessed:
		return fmt.Sprintf("has processed %s from %s", name(f.Guest.Content()), path)
	case history.DeclaredAtMostOnce:
		return fmt.Sprintf("declares that no item of %s is processed twice", path)
	case history.FlowsAwaited:
		return "stops waiting for barriers and queues"
	}
	return ""
}
