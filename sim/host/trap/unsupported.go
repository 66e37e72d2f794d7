//go:build !linux || !(amd64 || arm64)

package trap

import (
	"errors"
	"runtime"

	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// ErrReadOnlyCode does not occur here.
var ErrReadOnlyCode = errors.New("code cannot be changed")

// Available says why programs cannot run as real processes here.
func Available() error {
	return errors.New("programs run as real processes on linux/amd64 and linux/arm64 only, and this is " + runtime.GOOS + "/" + runtime.GOARCH +
		"; here, replay --real runs a saved plan without the simulator")
}

// CheckHost has only that to report.
func CheckHost() []HostCheck { return []HostCheck{{Name: "platform", Err: Available()}} }

func connectSockets(*Guest, *socket.Config) {}

func startHost(*Guest, *program.Program) (incarnation, error) { return nil, Available() }
