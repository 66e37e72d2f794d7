package trap

import (
	"cmp"
	"slices"
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

// The supervisor expects some exits, such as those after SIGTERM. Whether the program has failed in them is for the judge to say.

// ProvokedCrashes returns the first of each kind among all incarnations.
func (g *Guest) ProvokedCrashes() []recorded.ProvokedCrash {
	return slices.Concat(g.provoked, g.unhandledCrashes())
}

// noteExpectedExit records an exit that the supervisor takes for no crash, unless nothing is abnormal about it.
func (g *Guest) noteExpectedExit(how Exit, wasTold bool, f history.ProcessFailure) {
	crash := recorded.ProvokedCrash{After: recorded.Restarting, Main: true}
	switch {
	case wasTold || g.endsOnRequest(how):
		g.noteExitOnRequest(how, f)
		return
	case how == Exit{}:
		return
	case g.host.diskFailed():
		crash.After = recorded.DiskFailed
	}
	g.provoke(crash, f)
}

// noteExitOnRequest makes a fact of a client's failure. It only notes that of a server, whose facts say whether it is down.
func (g *Guest) noteExitOnRequest(how Exit, f history.ProcessFailure) {
	last := g.sinceRequest(f)
	crash := recorded.ProvokedCrash{After: g.request(), Main: true}
	isNormal := (how == Exit{} || g.endsOfStopSignal(how)) && !strings.HasPrefix(last.Message, lines.UncaughtInMain)
	switch {
	case isNormal, g.hung:
	case g.isServer() || how.Signal == 0 && g.wasCaught(last):
		g.provoke(crash, last)
	default:
		last.After = g.request()
		g.fail(last)
		g.placeCrash(last)
	}
}

// wasCaught reports whether Python has only logged its last exception. An assertion counts even then, as test runners catch theirs.
func (g *Guest) wasCaught(last history.ProcessFailure) bool {
	return last.Exception != "" && g.reader.WasCaught() && !frames.ParseError(last.Message).IsAssertion()
}

// sinceRequest removes the errors that the program had survived when it was told to stop, and that of another thread.
func (g *Guest) sinceRequest(f history.ProcessFailure) history.ProcessFailure {
	output := strings.Join(g.output.from(0, g.toldAt), "\n")
	if g.endedThread(f) {
		output = ""
	}
	if f.Exception != "" && (output == "" || g.reader.Exceptions() == g.survived) || f.Exception == "" && !strings.Contains(output, f.Message) {
		f.Exception, f.Place, f.Caller, f.Message = "", "", "", ""
	}
	if f.Exception == "" && !strings.Contains(output, cmp.Or(f.Reason, f.Error)) {
		f.Error, f.Reason, f.Code = "", "", ""
	}
	return f
}

// noteRequest is called just before a signal that may ask the program to stop.
func (g *Guest) noteRequest() { g.toldAt, g.survived = g.kernel.Now(), g.reader.Exceptions() }

// endedThread reports whether the latest exception is known as that of a thread or a child process. Its type and place do not
// suffice, because the main thread can fail in the same function, such as a helper for assertions.
func (g *Guest) endedThread(f history.ProcessFailure) bool {
	if g.reader.IsOfMainThread() {
		return slices.ContainsFunc(g.ofChildren, g.reader.CauseIs) // each has a main thread too
	}
	is := func(c recorded.BackgroundCrash) bool {
		return f.Exception != "" && c.Failure.Exception == f.Exception && c.Failure.Place == f.Place
	}
	return slices.ContainsFunc(g.background, is) || slices.ContainsFunc(g.provoked, func(c recorded.ProvokedCrash) bool { return !c.Main && is(c.BackgroundCrash) })
}

// endsOfStopSignal reports whether an exit is that of a program without a handler, or what a shell or the JVM makes of that.
func (g *Guest) endsOfStopSignal(how Exit) bool {
	signals := append([]syscall.Signal{syscall.SIGTERM, syscall.SIGINT}, g.signalled...)
	if c := g.config.Program.Container; c != nil {
		signals = append(signals, c.StopSignal)
	}
	return slices.ContainsFunc(signals, func(s syscall.Signal) bool { return how == Exit{Signal: s} || how == Exit{Code: 128 + int(s)} })
}

func (g *Guest) provoke(c recorded.ProvokedCrash, f history.ProcessFailure) {
	if f.Exception == "" && c.Main {
		f.Message = cmp.Or(f.Reason, f.Error)
	}
	g.noteReported(f)
	c.BackgroundCrash = g.crashNow(c.Command, f)
	known := slices.ContainsFunc(g.provoked, func(old recorded.ProvokedCrash) bool {
		return old.After == c.After && old.Main == c.Main && isSameCrash(old.BackgroundCrash, c.BackgroundCrash)
	})
	if !known && len(g.provoked) < maxBackgroundCrashes {
		g.provoked = append(g.provoked, c)
	}
}
