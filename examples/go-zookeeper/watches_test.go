package gozookeeper

import (
	"encoding/binary"
	"flag"
	"io"
	"net"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/zooserver"
)

var realServer = flag.String("server", "", "the `address` of a ZooKeeper server for TestAWatchMissesAChange; the default is a built-in one")

// After a reconnect the library sends queued requests before setWatches, and a reply raises its last zxid. If that connection
// breaks too, the next setWatches claims that the client has seen the change. This test uses real sockets, and is the proxy.
func TestAWatchMissesAChange(t *testing.T) {
	server := *realServer
	if server == "" {
		server = zooserver.Start(t).Addrs()[0]
	}
	require.True(t, watchFires(t, server, false), "two broken connections alone lose nothing")
	require.False(t, watchFires(t, server, true))
}

func watchFires(t *testing.T, server string, replyArrives bool) bool {
	proxy, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer proxy.Close()
	writer, _ := dial(t, server)
	watcher, states := dial(t, proxy.Addr().String())
	node, err := writer.Create("/watched-", nil, zk.FlagEphemeral|zk.FlagSequence, zk.WorldACL(zk.PermAll))
	require.NoError(t, err)

	l := accept(t, proxy, server)
	l.relayAll()
	_, _, changed, err := watcher.GetW(node)
	require.NoError(t, err)
	l.close()
	stat, err := writer.Set(node, []byte("new"), -1)
	require.NoError(t, err)

	for isQueued := false; !isQueued; l.close() {
		l = accept(t, proxy, server)
		answered := make(chan struct{})
		go func() {
			defer close(answered)
			watcher.Exists("/")
		}()
		time.Sleep(50 * time.Millisecond) // if setWatches still comes first, the loop tries again
		l.exchange(l.read(l.client))
		request := l.read(l.client)
		if isQueued = opcode(request) != setWatches; isQueued && replyArrives {
			l.exchange(request)
			<-answered
		}
	}

	l = accept(t, proxy, server)
	for len(states) > 0 {
		<-states
	}
	l.exchange(l.read(l.client))
	request := l.read(l.client)
	require.Equal(t, setWatches, opcode(request))
	t.Logf("the change has zxid %#x, and setWatches says %#x", stat.Mzxid, binary.BigEndian.Uint64(request[12:]))
	l.exchange(request)
	l.relayAll()
	require.NotEmpty(t, states, "the workaround reads again at this event of the connection")
	data, _, err := watcher.Get(node) // an event comes before a reply that shows its change
	require.NoError(t, err)
	require.Equal(t, "new", string(data))
	defer watcher.Close()
	return len(changed) > 0
}

func dial(t *testing.T, address string) (*zk.Conn, <-chan zk.Event) {
	conn, states, err := zk.Connect([]string{address}, 30*time.Second, zk.WithLogInfo(false))
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	return conn, states
}

const setWatches uint32 = 101

func opcode(request []byte) uint32 { return binary.BigEndian.Uint32(request[8:]) }

// link is one connection through the proxy.
type link struct {
	t              *testing.T
	client, server net.Conn
}

func accept(t *testing.T, proxy net.Listener, address string) link {
	client, err := proxy.Accept()
	require.NoError(t, err)
	server, err := net.Dial("tcp", address)
	require.NoError(t, err)
	l := link{t, client, server}
	t.Cleanup(l.close)
	return l
}

// read returns a frame with its length.
func (l link) read(from net.Conn) []byte {
	var size uint32
	require.NoError(l.t, binary.Read(from, binary.BigEndian, &size))
	body := make([]byte, size)
	_, err := io.ReadFull(from, body)
	require.NoError(l.t, err)
	return append(binary.BigEndian.AppendUint32(nil, size), body...)
}

// exchange passes on a request, and the server's next frame.
func (l link) exchange(request []byte) {
	_, err := l.server.Write(request)
	require.NoError(l.t, err)
	_, err = l.client.Write(l.read(l.server))
	require.NoError(l.t, err)
}

func (l link) relayAll() {
	go io.Copy(l.server, l.client)
	go io.Copy(l.client, l.server)
}

func (l link) close() {
	l.client.Close()
	l.server.Close()
}
