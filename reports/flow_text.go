package reports

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// flowText describes a fact of a barrier, a queue or a property. It returns "" for any other.
func flowText(f *history.Fact, path string) string {
	switch f.Kind {
	case factkind.DeclaredArrived:
		return fmt.Sprintf("arrives at the barrier %s, which waits for %d", path, f.Guest.Parties)
	case factkind.DeclaredPassed:
		return "passes the barrier " + path
	case factkind.DeclaredLeaving:
		return "begins to leave the barrier " + path
	case factkind.DeclaredLeft:
		return "has left the barrier " + path
	case factkind.DeclaredEnqueuing:
		return fmt.Sprintf("begins to put %s into %s", contentText(f.Guest), path)
	case factkind.DeclaredEnqueued:
		return fmt.Sprintf("has put %s into %s", contentText(f.Guest), path)
	case factkind.DeclaredProcessed:
		return fmt.Sprintf("has processed %s from %s", contentText(f.Guest), path)
	case factkind.DeclaredAtMostOnce:
		return fmt.Sprintf("declares that no item of %s is processed twice", path)
	case factkind.FlowsAwaited:
		return "stops waiting for barriers and queues"
	}
	return propertyText(f)
}
