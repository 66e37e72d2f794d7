package trap

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// A graceful restart, and the version that starts. See sim.Restartable.

// The default grace periods, of Kubernetes and of Compose.
const defaultGrace, composeGrace = 30 * time.Second, 10 * time.Second

// versions are the programs of a guest that has Config.Previous. Config.Program is the one of its latest incarnation.
type versions struct {
	own, next *program.Program
}

// Terminate implements sim.Restartable.
func (g *Guest) Terminate(ended func(killed bool)) bool {
	if !g.alive || g.stopped || g.host.ended() {
		return false
	}
	g.restarting = ended
	g.explain("the program is sent " + g.stopSignalName())
	g.noteRequest()
	g.host.terminate()
	return true
}

// endRestart reports whether the incarnation that ends was in a graceful restart.
func (g *Guest) endRestart(killed bool) bool {
	ended := g.restarting
	if ended != nil {
		g.restarting = nil
		ended(killed)
	}
	return ended != nil
}

// request says why a program that has got its stop signal is to stop.
func (g *Guest) request() recorded.Circumstance {
	if g.restarting != nil {
		return recorded.Redeployed
	}
	return recorded.ToldToStop
}

// GracePeriod implements sim.Restartable.
func (g *Guest) GracePeriod() time.Duration {
	switch c := g.config.Program.Container; {
	case c != nil && c.StopGrace != nil:
		return *c.StopGrace
	case c != nil && c.HasPolicy && !g.config.Rules.LongComposeGrace:
		return composeGrace
	}
	return defaultGrace
}

// SignalKept says why the stop signal of a container has reached no program that could act on it.
type SignalKept uint8

// The values.
const (
	NotKept      SignalKept = iota
	KeptByShell             // process 1 is a shell, and has signaled nobody
	KeptByKernel            // process 1 is another program, and has no handler
)

// SignalKept is about the latest stop signal.
func (g *Guest) SignalKept() SignalKept { return g.signalKept }

// ReportHang implements sim.Restartable. A program that never got the signal does not hang.
func (g *Guest) ReportHang(since clock.Instant) time.Duration {
	if g.signalKept == NotKept && g.Hangs(since) {
		return StackTime
	}
	return 0
}

// SelectVersion implements sim.Restartable. It does nothing for a guest with one version.
func (g *Guest) SelectVersion(previous bool) {
	g.versions.next = g.versions.own
	if previous {
		g.versions.next = g.config.Previous
	}
}

// IsUpgraded implements sim.Restartable.
func (g *Guest) IsUpgraded() bool { return g.config.Program == g.versions.own }

func (g *Guest) runsPrevious() bool { return g.config.Program == g.config.Previous }

// beginVersion precedes each start.
func (g *Guest) beginVersion() {
	if g.config.Previous == nil {
		return
	}
	if before := g.config.Program; before != g.versions.next {
		g.config.Program = g.versions.next
		g.replaceFiles(before)
	}
	if g.config.UpgradesAtRestart {
		g.SelectVersion(false)
		return
	}
	version := history.NewVersion
	if g.runsPrevious() {
		version = history.PreviousVersion
	}
	g.config.Machine.Record.Log.Fact(history.Fact{Kind: history.VersionStarted, At: g.kernel.Now(), Client: g.Number(), Version: version})
}

// replaceFiles gives the host the files of the version that is about to start. What programs have written stays, but another
// image makes a new container, which has only the volumes of the former one.
func (g *Guest) replaceFiles(before *program.Program) {
	p := g.config.Program
	if p.Container == nil && slices.Equal(p.Files, before.Files) && slices.Equal(p.Exposed, before.Exposed) {
		return
	}
	if container.IsOtherImage(before.Container, p.Container) && !g.config.Rules.UpgradeKeepsContainer {
		g.fileSystem("/").DropChanges(append(before.Container.MountedDirs(), program.DiskDir))
	}
	for _, at := range append([]string{"/"}, g.storage.memoryDirs()...) {
		g.fileSystem(at).ForgetLower()
	}
	g.installFiles(slices.DeleteFunc(slices.Clone(p.Files), func(f program.File) bool { return slices.Contains(before.Files, f) }))
}
