package zootest

import (
	"net"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
)

// sendsByItself writes to the real sockets of the test that has started it.
func sendsByItself(*Process) {
	for _, network := range []string{"tcp", "udp"} {
		if c, err := net.Dial(network, os.Getenv("ZOOTEST_REAL_"+network)); err == nil {
			c.Write([]byte("leak"))
			c.Close()
		}
	}
	if c, err := net.ListenPacket("udp", "127.0.0.1:0"); err == nil {
		to, _ := net.ResolveUDPAddr("udp", os.Getenv("ZOOTEST_REAL_udp"))
		c.WriteTo([]byte("leak"), to)
		c.Close()
	}
}

func init() {
	victims = append(victims, testing.InternalTest{Name: "SendsByItself", F: func(t *testing.T) { Hunt(t, World{Clients: 1}, sendsByItself) }})
}

func TestAProgramReachesNoRealSocket(t *testing.T) {
	realproc.Need(t)
	if !netns.Enter(t) {
		return
	}
	stream, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	require.NoError(t, err)
	defer stream.Close()
	packets, err := net.ListenPacket("udp", "127.0.0.1:0")
	require.NoError(t, err)
	defer packets.Close()
	t.Setenv("ZOOTEST_REAL_tcp", stream.Addr().String())
	t.Setenv("ZOOTEST_REAL_udp", packets.LocalAddr().String())
	// On loopback, what was sent has arrived by the time that its sender ends.
	arrived := func() (connection, packet bool) {
		stream.SetDeadline(time.Now().Add(time.Second))
		_, noConnection := stream.Accept()
		packets.SetDeadline(time.Now().Add(time.Second))
		_, _, noPacket := packets.ReadFrom(make([]byte, 16))
		return noConnection == nil, noPacket == nil
	}

	_, output := victim(t, t.TempDir(), "^SendsByItself$", "-zoobreak.no-faults")
	require.Contains(t, output, "zootest: ", "the hunt has run")
	connection, packet := arrived()
	require.False(t, connection || packet, output)

	sendsByItself(nil)
	connection, packet = arrived()
	require.True(t, connection && packet, "outside a hunt the program reaches both")
}
