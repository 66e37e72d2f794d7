package trap

import (
	"strings"
	"syscall"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// Step is a command that prepares a system, checks whether it is ready, or acts on it. It declares nothing, no fault
// reaches it, and its failure is no finding.
type Step struct {
	Exit   *Exit    // nil while it runs
	Output []string // its last lines
	Ended  func()   // if set, it is called when the step has its Exit. It must not start another
}

// Succeeded reports whether the step has exited with 0.
func (s *Step) Succeeded() bool { return s.Exit != nil && *s.Exit == Exit{} }

// RunStep starts a step on the guest's machine, where nothing else may run until it has ended. It ends with its first
// process, and what it has written is then durable.
func (g *Guest) RunStep(p *program.Program) *Step {
	if g.host != nil {
		g.machine = g.machine.Next()
	}
	g.step = &Step{}
	g.script.restart()
	g.transcribe("[simulator] a step starts: " + strings.Join(p.Container.Shown(p.Args), " "))
	if h, err := startHost(g, p); err != nil {
		g.abort("cannot start "+p.Args[0]+": "+err.Error(), "check that the command runs on this machine")
	} else {
		g.host = h
	}
	return g.step
}

// KillStep ends the step that is running.
func (g *Guest) KillStep() {
	g.transcribe("[simulator] the step takes too long, and is killed")
	g.stepEnded(Exit{Signal: syscall.SIGKILL})
}

// stepLines is how many lines of output a Step keeps.
const stepLines = 20

func (g *Guest) stepPrinted(text string) {
	text = printable.Clip(text, maxKeptLine, "?")
	g.machine.Record.Do(record.Output{Line: text})
	kept := g.step.Output
	g.step.Output = append(kept[max(0, len(kept)-stepLines+1):], g.paths().RealText(text))
}

func (g *Guest) stepEnded(how Exit) {
	g.release()
	g.machine.Record.Kill()
	g.config.Machine.Host.Kill()
	g.WriteBack()
	step := g.step
	step.Exit, g.step = &how, nil
	if step.Ended != nil {
		step.Ended()
	}
}

// WriteBack makes all that is on the guest's disk durable.
func (g *Guest) WriteBack() {
	if d := g.storage.disk; d != nil {
		d.WriteBack()
	}
}
