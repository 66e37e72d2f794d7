package reports

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
)

// threadText says which threads of a real process have a stack.
func threadText(g *history.Group) string {
	switch {
	case g.Main:
		return "waits in its main thread"
	case g.State == frames.Deadlock:
		return fmt.Sprintf("is deadlocked in its thread %q", g.Thread)
	case g.Count > 1:
		return "waits in " + printable.Count(g.Count, "other thread")
	case g.Thread == "":
		return "waits in another thread"
	}
	return fmt.Sprintf("waits in its thread %q", g.Thread)
}
