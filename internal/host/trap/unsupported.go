//go:build !linux || !amd64

package trap

import (
	"errors"
	"runtime"
	"syscall"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/machine/socket"
	"github.com/zoobreak/zoobreak/internal/host/trap/program"
)

// host stands for an incarnation, of which this platform has none.
type host struct{}

// Available says why programs cannot run as real processes here.
func Available() error {
	return errors.New("programs run as real processes on linux/amd64 only, and this is " + runtime.GOOS + "/" + runtime.GOARCH)
}

func connectSockets(*Guest, *socket.Config) {}

func startHost(*Guest, *program.Program) (*host, error) { return nil, Available() }

func (*host) run()                              {}
func (*host) endWaits(clock.Instant)            {}
func (*host) reseed()                           {}
func (*host) close()                            {}
func (*host) pause()                            {}
func (*host) resume() int                       { return 0 }
func (*host) terminate()                        {}
func (*host) signalMain(syscall.Signal)         {}
func (*host) printStacks(runtimes) bool         { return false }
func (*host) answer(string)                     {}
func (*host) diskFailed() bool                  { return false }
func (*host) diskWritten() bool                 { return false }
func (*host) ended() bool                       { return true }
func (*host) printer() int                      { return 0 }
func (*host) connections() []history.Connection { return nil }

func (*host) listProcesses() []Process { return nil }
func (*host) printStacksNow()          {}
func (*host) hold() error              { return nil }

func (*host) checkHealth(*Step)  {}
func (*host) cancelHealthCheck() {}
