package trap

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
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

// watchesBackground is false for commands whose result is their exit code, and while a program prints its stacks.
func (g *Guest) watchesBackground() bool {
	return !g.watchesScript() && g.config.Operator == nil && g.dump == nil
}

// crashedBelow records a crash, with the circumstance that may explain it.
func (g *Guest) crashedBelow(command string, f history.ProcessFailure, onPurpose bool) {
	f.Kind = history.Crashed
	g.noteReported(f)
	c := recorded.ProvokedCrash{BackgroundCrash: g.crashNow(command, f), After: g.moment().After}
	c.OnPurpose = onPurpose
	if c.After == "" && g.refusals.causeOf(f, &g.output, c.At) != nil {
		c.After = recorded.CallRefused
	}
	known := slices.ContainsFunc(g.background, func(old recorded.BackgroundCrash) bool { return isSameCrash(old, c.BackgroundCrash) })
	if c.After != "" {
		g.provoke(c, f)
	} else if !known && len(g.background) < maxBackgroundCrashes {
		g.background = append(g.background, c.BackgroundCrash)
	}
}

func (g *Guest) crashNow(command string, f history.ProcessFailure) recorded.BackgroundCrash {
	crash := recorded.Crash{Exit: f.Exit, Exception: f.Exception, Place: f.Place, Message: f.Message}
	return recorded.BackgroundCrash{Client: g.Number(), At: g.kernel.Now(), Command: command, Failure: crash}
}

func isSameCrash(a, b recorded.BackgroundCrash) bool {
	x, y := a.Failure, b.Failure
	return a.Command == b.Command && a.OnPurpose == b.OnPurpose && x.Exit == y.Exit && x.Exception == y.Exception && x.Place == y.Place
}

// dropFatalBackground forgets the crashes that the program has not survived, because its own exit reports them. That exit may be
// excused, so an assertion or a programming error that it does not name is kept.
func (g *Guest) dropFatalBackground() {
	since := max(g.startedAt, g.kernel.Now().Add(-windDown))
	g.background = slices.DeleteFunc(g.background, func(c recorded.BackgroundCrash) bool {
		e := frames.ParseError(c.Failure.Message)
		return c.At >= since && (g.exitNames(c.Failure) || !e.IsAssertion() && !e.IsMistake())
	})
}

// exitNames reports whether the report of the program's exit stands for a crash below it. If the main thread has failed itself,
// an equal type is not enough.
func (g *Guest) exitNames(c recorded.Crash) bool {
	f := g.crashOf(g.lastExit)
	return c.Exception == f.Exception && !g.displacesException(f) && (!g.reader.IsOfMainThread() || g.reader.CauseIs(c.Message))
}
