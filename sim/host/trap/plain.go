package trap

import (
	"syscall"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// A plain process runs without the trap, in real time. Its guest reads its output and rules on its exit as usual.

// OnlyPlain says that this process will start only plain ones, so a scenario needs no trap. It is set before any is read.
var OnlyPlain bool

// Launcher starts plain processes.
type Launcher interface {
	// Servers returns the real addresses at which a client finds the servers.
	Servers(client int) []string
	Launch(Plain) (PlainProcess, error)
}

// Plain describes one incarnation. Its functions must be called between two events of the kernel.
type Plain struct {
	Client  int
	Program *program.Program
	Sockets *socket.Stack // of its simulated host, through which its connections to the servers go
	Printed func(line string, isError bool)
	Ended   func(how Exit, wasTold bool)
}

// PlainProcess is an incarnation with all its child processes.
type PlainProcess interface {
	Pause(on bool)
	Terminate()
	// PrintStacks reports whether the runtime will. One that does not survive that is asked only if mayDie is true.
	PrintStacks(mayDie bool) bool
	// Answer writes a line to its standard input.
	Answer(line string)
	Kill()
	Ended() bool
}

// incarnation is what a guest needs of its processes. It is a *host or a plainHost.
type incarnation interface {
	close()
	pause()
	resume() (late int)
	terminate()
	answer(string)
	printStacks(runtimes) bool
	ended() bool

	run()
	reseed()
	endWaits(clock.Instant)
	signalMain(syscall.Signal)
	diskFailed() bool
	diskWritten() bool
	printer() int
	connections() []history.Connection
	listProcesses() []Process
	printStacksNow()
	hold() error
	checkHealth(*Step)
	cancelHealthCheck()
}

func (g *Guest) startIncarnation() (incarnation, error) {
	if g.config.Launcher == nil {
		return startHost(g, g.config.Program)
	}
	p, err := g.config.Launcher.Launch(Plain{
		Client: g.Number(), Program: g.config.Program, Sockets: g.machine.Sockets, Printed: g.line, Ended: g.ended,
	})
	return plainHost{g, p}, err
}

type plainHost struct {
	guest   *Guest
	process PlainProcess
}

func (h plainHost) close()                    { h.process.Kill() }
func (h plainHost) pause()                    { h.process.Pause(true) }
func (h plainHost) terminate()                { h.process.Terminate() }
func (h plainHost) answer(line string)        { h.process.Answer(line) }
func (h plainHost) printStacks(runtimes) bool { return h.process.PrintStacks(h.guest.hang != nil) }
func (h plainHost) ended() bool               { return h.process.Ended() }

// resume counts the whole process as late, because its threads cannot be seen.
func (h plainHost) resume() int {
	h.process.Pause(false)
	return 1
}

// The rest needs the trap, or is only for servers.

func (plainHost) run()                              {}
func (plainHost) reseed()                           {}
func (plainHost) endWaits(clock.Instant)            {}
func (plainHost) signalMain(syscall.Signal)         {}
func (plainHost) diskFailed() bool                  { return false }
func (plainHost) diskWritten() bool                 { return false }
func (plainHost) printer() int                      { return 0 }
func (plainHost) connections() []history.Connection { return nil }
func (plainHost) listProcesses() []Process          { return nil }
func (plainHost) printStacksNow()                   {}
func (plainHost) hold() error                       { return nil }
func (plainHost) checkHealth(*Step)                 {}
func (plainHost) cancelHealthCheck()                {}
