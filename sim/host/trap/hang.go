package trap

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap/lines"
)

const (
	// longWait is how long a program must have waited for its lock to be asked for its stacks before it is stopped.
	longWait = 5 * time.Second
	// StackTime is the time that a runtime gets to print its stacks.
	StackTime = 500 * time.Millisecond
)

// runtimes selects runtimes by what they do when they have printed their stacks.
type runtimes uint8

const (
	goingOn runtimes = 1 << iota
	exiting
	anyRuntime = goingOn | exiting
)

// processDump is the stacks of one process.
type processDump struct {
	process int
	*lines.Dump
}

// The most processes and connections that are shown of a program.
const maxDumps, maxConnections = 4, 64

// askForStacks records the program's connections, and reports whether its runtime can print its stacks.
func (g *Guest) askForStacks(selected runtimes) bool {
	if !g.alive || g.host.ended() {
		return false
	}
	if g.noteStall(); selected != exiting {
		all := g.host.connections()
		g.machine.Record.Do(record.Fact{Kind: history.ConnectionsListed, Guest: &history.Guest{Connections: all[:min(len(all), maxConnections)]}})
	}
	if !g.host.printStacks(selected) {
		return false
	}
	g.explain("the program is asked for its stacks")
	g.dump, g.dumps, g.askedAt = &lines.Dump{OfTests: g.config.Finish}, nil, g.kernel.Now()
	return true
}

func (g *Guest) readStacks(line string) {
	g.dump.Read(line)
	process := g.host.printer()
	i := slices.IndexFunc(g.dumps, func(d processDump) bool { return d.process == process })
	if i < 0 {
		i, g.dumps = len(g.dumps), append(g.dumps, processDump{process, &lines.Dump{OfTests: g.config.Finish}})
	}
	g.dumps[i].Read(line)
}

// Examine records the connections of a server or the probe, and asks for the stacks that it can print and go on. It
// reports whether that needs StackTime. RecordStacks must follow.
func (g *Guest) Examine() bool { return g.askForStacks(goingOn) }

// ExamineLast asks for the other stacks, at the end of a run.
func (g *Guest) ExamineLast() bool { return g.askForStacks(exiting) }

// Hangs notes that the program has not ended since it was told to stop, and reports whether it needs StackTime to print
// its stacks. RecordStacks must follow.
func (g *Guest) Hangs(since clock.Instant) bool {
	if g.overran { // which has been reported
		return false
	}
	g.hang = &history.ProcessFailure{Kind: history.Hung, Message: "it was sent SIGTERM at " + since.String()}
	return g.askForStacks(anyRuntime)
}

// Unfinished reports whether the program must exit by itself, and still has time to.
func (g *Guest) Unfinished() bool { return g.config.Finish && g.alive && !g.overran }

// LastPassedTest returns when the program last reported one, or 0.
func (g *Guest) LastPassedTest() clock.Instant { return g.tests.PassedAt }

// Overruns is Hangs for a program that has not finished since the faults ended.
func (g *Guest) Overruns(since clock.Instant) bool {
	g.overran = true
	g.hang = &history.ProcessFailure{Kind: history.Hung, Unfinished: true, Message: "it must finish, and the faults ended at " + since.String()}
	return g.askForStacks(anyRuntime)
}

// testFunction matches the names that test runners collect, and the methods of Java's test classes.
var testFunction = regexp.MustCompile(`^test|\.[tT]est[^.]*(\.func\d+)*$|Tests?\.\w+$`)

// runningTest returns the outermost test in a stack, or nil.
func runningTest(main *lines.Thread) *history.FailedTest {
	for _, s := range slices.Backward(main.OutsideRuntime()) {
		if testFunction.MatchString(s.Name()) && !strings.HasPrefix(s.Function, "org.junit.") && !strings.HasPrefix(s.Function, "junit.") {
			return &history.FailedTest{Name: s.Name()}
		}
	}
	return nil
}

// RecordStacks records the stacks that the program has printed, and then its hang, if there is either.
func (g *Guest) RecordStacks() {
	dump, hang := g.dump, g.hang
	g.dump, g.hang = nil, nil
	dumps := slices.DeleteFunc(g.dumps, func(d processDump) bool { return d.Groups() == nil })
	slices.SortFunc(dumps, func(a, b processDump) int { return a.process - b.process })
	for _, d := range dumps[:min(len(dumps), maxDumps)] {
		for _, group := range d.Groups() {
			g.machine.Record.Do(record.Fact{Kind: history.StackPrinted, Guest: &history.Guest{Group: &group, Since: g.askedAt}})
		}
	}
	g.dumps = nil
	if hang == nil {
		return
	}
	if dump != nil {
		g.placeHang(hang, dump)
	}
	g.hung = true
	g.RecordFailedTests()
	g.fail(*hang)
	if g.sites != nil && dump != nil {
		if t := cmp.Or(append(dump.Deadlock(), dump.Main())...); t != nil {
			g.sites.Failed(t.Stack)
		}
	}
}

// placeHang says where the program hangs. What released signatures lack goes into Caller, which only narrows them.
func (g *Guest) placeHang(hang *history.ProcessFailure, dump *lines.Dump) {
	main, deadlock := dump.Main(), dump.Deadlock()
	if main != nil && main.IsFirst() {
		hang.Place = main.Place()
		if hang.Unfinished {
			hang.Test = runningTest(main)
		}
	}
	var names, callers []string
	for _, t := range deadlock {
		names, callers = append(names, strconv.Quote(t.Name)), append(callers, cmp.Or(t.Caller(), t.Place()))
	}
	if names != nil {
		hang.Message += ", and the JVM has found a deadlock of the threads " + strings.Join(names, ", ")
	}
	switch {
	case deadlock != nil:
		hang.Deadlock, hang.Caller = true, slices.Min(callers)
	case main != nil && !strings.HasSuffix(hang.Place, main.Caller()):
		hang.Caller = main.Caller()
	}
}

// isDumpHeading reports whether Python calls the request for its stacks an error of arithmetic, which would mislead.
func (g *Guest) isDumpHeading(line string) bool {
	return (g.dump != nil || g.divert != nil) && strings.HasPrefix(line, "Fatal Python error: Floating")
}
