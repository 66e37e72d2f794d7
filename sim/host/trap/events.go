package trap

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

// What a program does, on its way into the history.

// maxKeptLine is how many bytes of a line of output the history keeps.
const maxKeptLine = 2000

// colors matches the escape sequences that some programs print to any character device. They would defeat patterns.
var colors = regexp.MustCompile(`\x1b\[[0-9;]*m`)

// line takes a line of output.
func (g *Guest) line(text string, isError bool) {
	if strings.HasPrefix(text, "Picked up JAVA_TOOL_OPTIONS") { // the JVM's notice, which may show secrets
		return
	}
	if g.isDumpHeading(text) {
		return
	}
	if strings.Contains(text, "\x1b[") {
		text = colors.ReplaceAllLiteralString(text, "")
	}
	g.paths().NotePrinted(text)
	if g.transcribe(text); g.divert != nil {
		g.divert(text)
		return
	}
	if isError && g.watchesScript() {
		g.script.printed(text)
	}
	if g.step != nil {
		g.stepPrinted(text)
		return
	}
	if g.dump != nil {
		g.readStacks(text)
	}
	if begins, interrupted := lines.BeginsTeardown(text); begins {
		g.machine.Record.Do(record.TearingDown{Interrupted: interrupted})
	}
	if g.readExceptions(text, isError) {
		return
	}
	if taken, mistake := g.tests.Declare(text, g.kernel.Now()); taken {
		g.apply(lines.Line{Failure: mistake})
		return
	}
	if g.config.Finish {
		g.tests.Read(text, g.kernel.Now())
	}
	line := g.reader.Read(text, isError)
	if line.IsOutput {
		kept := strings.ToValidUTF8(text[:min(len(text), maxKeptLine)], "?")
		g.machine.Record.Do(record.Output{Line: kept})
		g.output.add(kept, g.kernel.Now())
		g.errors.Read(kept, isError, g.machine.Incarnation, g.kernel.Now())
	}
	g.apply(line)
}

// StorageError returns the worst error about its files that a server has logged after a restart.
func (g *Guest) StorageError() (e history.StorageError, found bool) {
	e, found = g.errors.OfStorage()
	e.Server = -g.Number()
	return e, found
}

// Declared returns what all incarnations have declared, under the name of their role.
func (g *Guest) Declared(role string) outcome.Declared { return g.reader.Declared(role) }

// UnreadableAssertion returns the first output of any incarnation that may be a failed assertion and cannot be read, or nil.
func (g *Guest) UnreadableAssertion() *lines.UnreadableAssertion { return g.reader.Unreadable() }

func (g *Guest) apply(line lines.Line) {
	for _, q := range line.Requests {
		g.declare(q)
	}
	if line.Failure != nil {
		g.fail(*line.Failure)
	}
	if len(line.Requests) > 0 || line.Failure != nil {
		g.wentOn()
	}
}

func (g *Guest) declare(q record.Request) {
	if t, ok := q.(*record.Task); ok {
		// The thread of a release is evidence against the holder, so it is named only if it cannot be a worker.
		if _, isGrant := t.Step.(record.Acquired); isGrant || g.inListener {
			t.Thread = g.printer
		}
		switch step := t.Step.(type) {
		case record.Acquiring:
			g.waitsSince = min(g.waitsSince, g.kernel.Now())
		case record.Acquired:
			g.waitsSince = clock.Never
		case record.Access:
			h := g.host
			t.Done = func() { h.answer(answerTo(step, t)) }
		}
		g.placeWhenDone(t)
	}
	g.machine.Record.Do(q)
}

func answerTo(a record.Access, t *record.Task) string {
	switch {
	case t.Outcome == record.StaleToken:
		return "stale"
	case a.Write:
		return "ok"
	}
	return strconv.FormatInt(t.Value, 10)
}

func (g *Guest) fail(f history.ProcessFailure) {
	if !g.displacesException(f) {
		g.noteReported(f)
	}
	if g.restarting != nil && !g.isServer() && f.Kind == history.DeclaredFailure { // it may be the final check of a client
		f.After = recorded.Redeployed
	}
	g.blame(&f)
	g.machine.Record.Do(record.Fact{Kind: history.ProcessFailed, Guest: &history.Guest{Failure: &f}})
}

// explain logs a line of the simulator's about the program. Timelines show such lines. They must not look like declarations.
func (g *Guest) explain(text string) {
	g.transcribe("[simulator] " + text)
	g.machine.Record.Do(record.Output{Line: "[simulator] " + text, Source: history.FromSimulator})
}

func (g *Guest) limit(kind history.LimitKind, cause, remedy string) history.Limit {
	return history.Limit{Kind: kind, At: g.kernel.Now(), Process: g.config.Machine.Record.Name, Cause: cause, Remedy: remedy}
}

func (g *Guest) abort(cause, remedy string) {
	g.config.Abort(g.limit(history.Unsupported, cause, remedy))
}
