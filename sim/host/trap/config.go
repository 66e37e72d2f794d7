package trap

import (
	"fmt"
	"net/netip"
	"syscall"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/sim/callsites/golang"
	"github.com/zoobreak/zoobreak/sim/callsites/processes"
	"github.com/zoobreak/zoobreak/sim/host/delays"
	"github.com/zoobreak/zoobreak/sim/host/machine"
	"github.com/zoobreak/zoobreak/sim/host/machine/cpu"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/sim/host/trap/budget"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// Config describes a guest and its machine.
type Config struct {
	// Machine says, by its Record, whether the guest is a client, a server or the probe. Without a disk its files are in memory.
	Machine  machine.Config
	Program  *program.Program
	HostName string
	Points   CrashPoints  // nil: no fault waits for one
	CPU      *cpu.Core    // nil: no fault slows the program
	Delays   *delays.Host // nil: no fault delays its threads
	Date     time.Time    // what its wall clock shows at the start of the run
	// Launcher, if set, runs the program as a plain process.
	Launcher Launcher
	// Previous, if set, runs in place of Program until SelectVersion, or with UpgradesAtRestart only in the first incarnation.
	Previous          *program.Program
	UpgradesAtRestart bool
	StartsUpgraded    bool // Previous runs only after SelectVersion
	// Ensemble names the variable that has the connect string, if the world has ZooKeeper's servers.
	Ensemble string
	// Volumes are the file systems that it shares with other guests.
	Volumes []Volume
	// Root says that the program starts as root, and can switch to other users. It gets no real privilege.
	Root bool
	// Finish says that the program must exit by itself. Its output is read as that of a test runner.
	Finish bool
	// Jobs says that a workload checks the jobs that the program declares done.
	Jobs bool
	// Secret says that the program may know a secret of the user, so the arguments of its commands are not shown.
	Secret bool
	// Mask, if set, returns the secrets that are known by now, for the trace of system calls.
	Mask func() *secret.Mask
	// Covered, if set, gets the counters of each process that ends, if Go has built its executable with -cover.
	Covered func(b *golang.Binary, c golang.Coverage, err error)
	// Budget is shared by the guests of a run; nil: there are no limits.
	Budget *budget.Budget
	// Operator, if set, starts and ends the program, and takes its answers.
	Operator Operator
	// Companion is set if the program is a Go test's client.
	Companion Companion
	// Tape is shared by the guests of a run that makes or uses a snapshot; nil: it does neither.
	Tape *tape.Session
	// Forecasts is shared by the guests of a run; nil: all calls trap.
	Forecasts *Forecasts
	// State, if set, gives restarts a fixed boot: see boot.go. It is the path of the first file or directory that the program reads and
	// that may change during a run. Until it uses that or the network, the program must not care about its clocks, ids or random bytes.
	State string
	// ClientBoots gives the first restarts of Python or a JVM a fixed boot that ends before the user's code: see boot_client.go.
	ClientBoots bool
	// Rules has the former behaviors on which the plan depends.
	Rules engine.Rules

	// Sites is shared by the guests of a run that collects call sites; nil: it collects none.
	Sites *processes.Collector
	// Transcript, if set, gets each line of output uncut, declarations too, and the simulator's notes about the program.
	Transcript func(line string)
	// Opened, if set, is called whenever the program opens or executes a real file, or lists a real directory.
	Opened func(recorded.Input)
	// Limit is called when the program depends on something that is not simulated. It reports whether that is news.
	Limit func(history.Limit) bool
	// Abort is called when the run cannot go on.
	Abort func(history.Limit)
	// Setup, if set, is called when the program seems to be run wrongly. It reports whether that has ended the run.
	Setup func(*history.SetupError) bool
	// Exited, if set, rules on each exit of the program. Without it the program is treated as a client.
	Exited func(supervisor.Exit) supervisor.Ruling
	// Lost, if set, says whether a client that exits with an error code and no trace has lost ZooKeeper.
	Lost func(ErrorExit) *recorded.Loss
	// Restart, if set, is called after such a loss. It must see to Kill and to the next Start.
	Restart func()
	// Dialed, if set, is called when an attempt to connect has succeeded or failed.
	Dialed func(to netip.Addr, errno syscall.Errno)
}

// Volume is a file system that several hosts mount. No fault reaches it.
type Volume struct {
	Path string
	Disk *fs.Disk
}

// CrashPoints is the world's count of the crash points that a guest reaches: see sim.CrashPoints.
type CrashPoints interface {
	Awaited(event string, now clock.Instant) bool
	Reach(event string, now clock.Instant) (begin func(release func()))
}

// Exit is how a process ended.
type Exit struct {
	Code   int
	Signal syscall.Signal // that killed it, or 0
}

func (e Exit) String() string {
	if e.Signal != 0 {
		return fmt.Sprintf("signal %d (%v)", int(e.Signal), e.Signal)
	}
	return fmt.Sprint("exit code ", e.Code)
}
