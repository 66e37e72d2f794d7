package trap

import (
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// Call sites are collected only in the replay for a report, and to aim lost replies. In any other run Guest.sites is nil.

// collectSites joins the run's collector, if there is one.
func (g *Guest) collectSites() {
	if c := g.config.Sites; c != nil && g.runsUsersCode() {
		g.sites = c.Guest(g.Number(), g.config.Program.Dir, g.realFile)
	}
}

// runsUsersCode reports whether the guest is a client or a server, and is neither a driver nor Apache's server.
func (g *Guest) runsUsersCode() bool {
	isApache := func(arg string) bool { return strings.HasPrefix(arg, "org.apache.zookeeper.server.") }
	return !g.isProbe() && g.config.Operator == nil && !slices.ContainsFunc(g.config.Program.Args, isApache)
}

// noteRuntime tells the history whether a replay would find call sites.
func (g *Guest) noteRuntime(isReadable bool) {
	log := g.config.Machine.Record.Log
	if log != nil && log.Annotations != nil && g.step == nil && isReadable && g.runsUsersCode() {
		log.Annotations.Readable = true
	}
}

// isUsersGo opens the executable only in a run that may show its lines.
func (g *Guest) isUsersGo(executable string) bool {
	log := g.config.Machine.Record.Log
	isAnnotated := g.sites != nil || log != nil && log.Annotations != nil
	return isAnnotated && g.step == nil && g.runsUsersCode() && processes.IsUsersGo(g.realFile(executable), g.config.Program.Dir)
}

// realFile returns the real path of a file that a program names, or "" in a container.
func (g *Guest) realFile(name string) string {
	p := g.config.Program
	switch {
	case p.Container != nil || strings.HasPrefix(name, "<"): // Python's name for code without a file
		return ""
	case path.IsAbs(name):
		return p.View.Real(path.Clean(name))
	}
	return path.Join(p.WorkDir, name)
}

// placeWhenDone gives a declaration its call site even if it has to wait for its turn.
func (g *Guest) placeWhenDone(t *record.Task) {
	step, done := g.printing, t.Done
	if step == nil {
		return
	}
	t.Done = func() {
		step.Completed()
		if done != nil {
			done()
		}
	}
}

// placeCrash gives a crash the stack of its exception. A failed test has its own, and the program may have logged another.
func (g *Guest) placeCrash(f history.ProcessFailure) {
	if g.sites == nil || f.Exception == "" {
		return
	}
	if f.Test == nil || strings.Contains(f.Test.Message, f.Exception[strings.LastIndexByte(f.Exception, '.')+1:]) {
		g.sites.Failed(g.reader.Raised().Stack)
	}
}

// EndWaits passes on where the threads are asleep at the end of the run.
func (g *Guest) EndWaits() {
	if g.sites != nil && g.alive {
		g.host.endWaits(clock.Never)
	}
}
