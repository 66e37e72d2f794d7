package trap

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
)

// Crashes below the main process. They are only observed, so they change no digest.

const (
	// maxBackgroundCrashes bounds the distinct crashes of one guest.
	maxBackgroundCrashes = 20
	// windDown is how long a program may take to exit because a thread or a child has crashed.
	windDown = 5 * time.Second
)

// BackgroundCrashes returns the first crash of each kind among the threads and child processes of all incarnations.
func (g *Guest) BackgroundCrashes() []recorded.BackgroundCrash { return g.background }

// watchesBackground is false for commands whose result is their exit code, and for a program that is being stopped.
func (g *Guest) watchesBackground() bool {
	return !g.config.Rules.OnlyMainCrashes && !g.watchesScript() && g.config.Operator == nil &&
		!g.stopped && g.dump == nil && !g.endsOnRequest(Exit{})
}

// crashedBelow excuses what the main process is excused from too: failing fast on a disk error, and a call that is not simulated.
func (g *Guest) crashedBelow(command string, f history.ProcessFailure) {
	f.Kind = history.Crashed
	now := g.kernel.Now()
	known := slices.ContainsFunc(g.background, func(c recorded.BackgroundCrash) bool {
		return c.Command == command && c.Failure.Exit == f.Exit && c.Failure.Exception == f.Exception && c.Failure.Place == f.Place
	})
	if known || len(g.background) == maxBackgroundCrashes || g.host.diskFailed() || g.refusals.causeOf(f, &g.output, now) != nil {
		return
	}
	crash := recorded.Crash{Exit: f.Exit, Exception: f.Exception, Place: f.Place, Message: f.Message}
	g.background = append(g.background, recorded.BackgroundCrash{Client: g.Number(), At: now, Command: command, Failure: crash})
}

// dropFatalBackground forgets the crashes that the program has not survived, because its own exit reports them.
func (g *Guest) dropFatalBackground() {
	since := max(g.startedAt, g.kernel.Now().Add(-windDown))
	g.background = slices.DeleteFunc(g.background, func(c recorded.BackgroundCrash) bool { return c.At >= since })
}
