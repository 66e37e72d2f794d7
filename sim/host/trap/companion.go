package trap

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
)

// Companion is the simulator's end of a Go test's client. The program declares as any other does, and tells its companion
// what only a Go test has. The methods are called while the program runs, so they must not start or end it.
type Companion interface {
	// Hears takes a complete line of output, and reports whether that was a message. Other lines are read as usual.
	Hears(line string) bool
	// Dials takes the stack of the goroutine that begins to connect a socket. It is empty if it cannot be read.
	Dials(s *socket.Socket, stack []history.Site)
	// Dialed takes the end of that attempt, and returns the library that has made it, or "".
	Dialed(s *socket.Socket, to net.Addr, connected bool) (library string)
}
