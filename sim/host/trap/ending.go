package trap

import (
	"cmp"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap/internal/unhandled"
)

// How a program ends, and whose mistake that is.

// conduct is what all incarnations of a program have done that decides its verdict.
type conduct struct {
	began      bool            // it has connected, declared something or written to its disk
	fatal      []history.Limit // the refusals that it has failed of
	stalledBy  []history.Limit // those that it had not got past when it was told to stop
	listened   bool            // see HasListened
	exits      int             // of a server with 0, or of a probe with another code
	longest    time.Duration   // of the incarnations that ended so
	startedAt  clock.Instant   // of the latest incarnation
	toldAt     clock.Instant   // when it was last sent a signal to stop
	survived   int             // how many exceptions it had printed by then
	hung       bool            // its hang is recorded, and asking for its stacks may have ended it
	exceptions exceptions
	provoked   []recorded.ProvokedCrash
	last       history.ProcessFailure
	lastLines  []string // of the latest incarnation that has ended
	lastExit   Exit

	ofChildren []string // the messages of the latest exceptions that have ended child processes

	volumeSockets []uint64 // the inodes of the unix sockets that it has made in shared volumes
}

// wentOn notes a connection or a declaration.
func (g *Guest) wentOn() {
	g.began, g.output.answered = true, g.output.count
	g.refusals.survive()
}

// accepting returns a TapAccepted that counts each connection as progress.
func (g *Guest) accepting(inner func(net.Port) socket.Tap) func(net.Port) socket.Tap {
	return func(port net.Port) socket.Tap {
		if g.wentOn(); inner == nil {
			return nil
		}
		return inner(port)
	}
}

// ended is called when the program has ended by itself, or of a signal.
func (g *Guest) ended(how Exit, wasTold bool) {
	g.transcribe("[simulator] the program ends with " + how.String())
	g.script.ended(how)
	if g.step != nil {
		g.stepEnded(how)
		return
	}
	if g.config.Operator != nil {
		g.operatedEnded(how)
		return
	}
	g.lastExit = how
	ofTest := g.unhandled().TakeTestFailure() // the exit reports it
	ruling := g.rule(how, wasTold)
	if how != (Exit{}) && ruling.Class != supervisor.Expected {
		g.dropFatalBackground()
	}
	if ruling.Class == supervisor.JobDone || ruling.Class == supervisor.GaveUp {
		g.noteExpectedExit(how, wasTold, g.crashOf(how))
		g.stayDown(ruling.Class)
		return
	}
	if how == (Exit{}) && !wasTold {
		g.tests.ExitedCleanly(g.kernel.Now())
	} else if wasTold && !g.endsOfStopSignal(how) && how.Signal == 0 {
		g.tests.Halted(g.kernel.Now())
	}
	g.RecordStacks() // Go exits when it has printed them
	failure := g.crashOf(how)
	failure.Test = g.tests.Failed()
	g.began, g.last, g.lastLines = g.began || g.host.diskWritten(), failure, g.output.from(0, 0)
	if g.isProbe() {
		g.probeEnded(how, failure)
		return
	}
	switch {
	case ruling.Class == supervisor.Crash || g.tests.HasDeclared():
		failure.Away, failure.ByPolicy, failure.Lost = ruling.Away, ruling.ByPolicy, g.lossBehind(how, wasTold, failure, ofTest.Text)
		g.crashed(failure, ofTest)
	case ruling.Class == supervisor.Return && g.isServer():
		g.blame(&g.last) // a shell may have dropped the exit code
		g.exits, g.longest = g.exits+1, max(g.longest, g.kernel.Now().Sub(g.startedAt))
	default:
		g.noteExpectedExit(how, wasTold, failure)
	}
	g.endIncarnation(failure.Lost != nil)
}

// endIncarnation leaves a process that may be restarted to its supervisor, which calls Kill.
func (g *Guest) endIncarnation(hasLostZooKeeper bool) {
	g.release()
	switch {
	case g.endRestart(false):
	case g.isServer():
		g.machine.Record.Do(record.Exited{})
	case hasLostZooKeeper && g.config.Restart != nil:
		g.config.Restart()
	default:
		g.alive = false
		g.machine.Record.Do(record.Returned{})
		g.machine.Record.Kill()
		g.config.Machine.Host.Kill() // for the connections of processes that the first one has left behind
	}
}

// rule asks what an exit means.
func (g *Guest) rule(how Exit, wasTold bool) supervisor.Ruling {
	x := supervisor.Exit{
		Code: how.Code, Signal: int(how.Signal), Requested: wasTold || g.endsOnRequest(how),
		DiskFailed: g.host.diskFailed(), Listened: g.listened, Output: g.output.from(0, 0),
	}
	if g.config.Exited == nil {
		return supervisor.ClassifyClient(x)
	}
	return g.config.Exited(x)
}

// crashOf describes an exit as a crash, with what the program has printed about it.
func (g *Guest) crashOf(how Exit) history.ProcessFailure {
	f := g.reader.Cause()
	f.Kind, f.Exit = history.Crashed, how.String()
	f.Error = g.errors.OfCrash(f, how.Signal != 0, g.machine.Incarnation, g.kernel.Now())
	f.Code, f.Reason = g.errors.CodeOf(f.Error), g.errors.After(f.Error)
	if caller := g.reader.Raised().Caller(); caller != f.Place {
		f.Caller = caller
	}
	return f
}

// displacesException reports whether a signal has ended the program, and the report will quote what it printed about that.
// The latest exception is then an earlier failure, which needs a report of its own.
func (g *Guest) displacesException(f history.ProcessFailure) bool {
	quoted := cmp.Or(f.Reason, f.Error)
	return g.lastExit.Signal != 0 && f.Test == nil && quoted != "" && !g.reader.CauseIs(quoted)
}

// crashed prefers the exception of a test, if there is one, to the last error line, which is then the runner's summary.
func (g *Guest) crashed(failure history.ProcessFailure, ofTest unhandled.Exception) {
	g.blame(&g.last)
	declared := g.tests.Take()
	if e := g.StartFailure(); e != nil && (len(declared) == 0 || declared[0].After == "") && g.config.Setup(e) {
		return
	}
	if len(declared) > 0 {
		failure.After = declared[0].After
	}
	if len(declared) > 1 {
		failure.Test = declared[0].Test
		defer g.failAll(declared[1:])
	}
	if failure.Test != nil || ofTest.Text == "" {
		g.fail(failure)
		g.placeCrash(failure)
		return
	}
	failure.Reason = ofTest.Text
	g.fail(failure)
	if g.sites != nil {
		g.sites.Failed(ofTest.Stack)
	}
}

func (g *Guest) failAll(failures []history.ProcessFailure) {
	for _, f := range failures {
		g.fail(f)
	}
}

// RecordFailedTests records what a test has declared whose process does not get to its exit.
func (g *Guest) RecordFailedTests() {
	if !g.isProbe() {
		g.failAll(g.tests.Take())
	}
}

// StartFailure describes the latest exit as a set-up error, which it is if there was no fault. It returns nil if the program
// has ever connected, declared something or written to its disk, or has failed of a refusal.
func (g *Guest) StartFailure() *history.SetupError {
	if g.began || g.last.Exit == "" || g.last.Refusal != nil || g.config.Rules.NoStartFailures || g.config.Setup == nil || g.mayHaveRaced() {
		return nil
	}
	cause := "ends with " + g.last.Exit + " before its first connection, declaration or write to its disk, without any fault"
	switch {
	case g.isProbe():
		cause = "never connects or succeeds, even without any fault; it ends with " + g.last.Exit
	case g.isServer() && g.exits > 0:
		cause += "; a server must keep running"
	}
	e := &history.SetupError{Kind: history.DiedAtStart, Process: g.config.Machine.Record.Name, Cause: cause}
	for _, line := range g.lastLines {
		e.Output = append(e.Output, g.paths().RealText(line))
	}
	if len(e.Output) == 0 {
		e.Notes = append(e.Notes, "it printed nothing")
	}
	if flaw := g.config.Program.Flaw(); flaw != "" {
		e.Notes = append(e.Notes, flaw)
	}
	for _, r := range g.refusals {
		if !r.routine && len(e.Notes) < maxSetupNotes {
			e.Notes = append(e.Notes, "it "+r.limit.Cause+", which does not appear to be the cause")
		}
	}
	return e
}

// mayHaveRaced reports whether a client with slow threads has ended by an assertion. It needs no connection for a race.
func (g *Guest) mayHaveRaced() bool {
	return g.config.Delays != nil && !g.config.Rules.NarrowDelays && !g.isServer() && frames.ParseError(g.last.Message).IsAssertion()
}

const maxSetupNotes = 3

// cannotStart ends the run because the command cannot be executed.
func (g *Guest) cannotStart(why string) {
	e := &history.SetupError{Kind: history.CannotStart, Process: g.config.Machine.Record.Name, Cause: "cannot start: " + g.paths().RealText(why)}
	if flaw := g.config.Program.Flaw(); flaw != "" {
		e.Notes = []string{flaw}
	}
	if g.config.Setup == nil || !g.config.Setup(e) {
		g.abort(e.Cause, "check that the command runs on this machine")
	}
}

// Exits returns how often a server has exited with 0, or a probe has failed, and the longest that such a server ran.
func (g *Guest) Exits() (n int, longest time.Duration) { return g.exits, g.longest }

// KeepsExiting returns the failure of a server that exits with 0 again and again.
func (g *Guest) KeepsExiting() *history.ProcessFailure {
	message := fmt.Sprintf("it has exited %d times, each within %v of its start", g.exits, g.longest.Truncate(time.Millisecond)+time.Millisecond)
	if len(g.lastLines) > 0 {
		message += "; its last line was: " + g.lastLines[len(g.lastLines)-1]
	}
	return &history.ProcessFailure{Kind: history.Crashed, Exit: g.last.Exit, KeepsExiting: true, Message: message, Refusal: g.last.Refusal}
}

// The pause between two attempts of a probe doubles, because each costs the start of a program.
const firstProbePause, lastProbePause, overdueProbePause = 250 * time.Millisecond, 2 * time.Second, 10 * time.Second

func (g *Guest) probeEnded(how Exit, failure history.ProcessFailure) {
	g.release()
	if how == (Exit{}) {
		g.machine.Record.Do(record.Return{Call: g.attempt, Status: history.OK})
		g.alive = false
		return
	}
	g.exits++
	g.blame(&g.last)
	g.machine.Record.Do(record.Return{Call: g.attempt, Status: history.Fail, Error: cmp.Or(failure.Message, failure.Exit)})
	g.machine.Record.Kill()
	pause := min(firstProbePause<<min(g.machine.Incarnation-1, 8), lastProbePause)
	if g.overran {
		pause = overdueProbePause
	}
	g.kernel.At(g.kernel.Now().Add(pause), g.actor, probeAgain, 0)
}

// Overdue makes a probe try less often: its time is over, and it only shows whether the service recovers later.
func (g *Guest) Overdue() { g.overran = true }
