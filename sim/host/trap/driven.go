package trap

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// Operator runs a guest whose program serves requests, such as the driver of a workload. The guest then has no life of
// its own: the operator decides what its exits mean, and it is not restarted. The methods are called while the program runs, so they
// must not start or end it.
type Operator interface {
	// Hears takes a complete line of output, and reports whether that was an answer. Other lines are read as usual.
	Hears(line string, isError bool) bool
	// Exited says that the program has ended by itself. How describes that as a crash, whatever the exit.
	Exited(succeeded bool, how history.ProcessFailure)
}

// Run ends the program that runs, if any, and starts another.
func (g *Guest) Run(p *program.Program) {
	g.End()
	g.config.Program = p
	g.Start()
}

// End kills the program, if it runs, and closes its connections.
func (g *Guest) End() {
	if g.alive {
		g.Kill()
		g.config.Machine.Host.Kill()
	}
}

// Send adds a line to the standard input of the program, if it runs.
func (g *Guest) Send(line string) {
	if g.alive {
		g.host.answer(line)
	}
}

// Sockets lets the operator use the host's network while no program runs. After a kill it boots the next incarnation.
func (g *Guest) Sockets() *socket.Stack {
	if g.machine.Record.Killed() {
		g.machine, g.ports = g.machine.Next(), nil
	}
	return g.machine.Sockets
}

// Record writes into the history in the name of the guest.
func (g *Guest) Record(q record.Request) { g.machine.Record.Do(q) }

// heard offers a complete line to the companion or the operator. The rest of a line that a dying program leaves is never offered.
func (g *Guest) heard(line []byte, isError bool) bool {
	if c := g.config.Companion; c != nil && g.divert == nil && c.Hears(string(line)) {
		g.wentOn()
		return true
	}
	heard := g.divert == nil && g.config.Operator != nil && g.config.Operator.Hears(string(line), isError)
	if heard {
		g.transcribe(string(line))
	}
	return heard
}

func (g *Guest) operatedEnded(how Exit) {
	failure := g.crashOf(how)
	g.End()
	g.config.Operator.Exited(how == Exit{}, failure)
}

// Blame sets the refused call from which a crash follows, if there is one. An operator calls it before it makes that a finding.
func (g *Guest) Blame(f *history.ProcessFailure) { g.blame(f) }
