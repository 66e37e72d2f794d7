package guest

import (
	"encoding/binary"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/tap"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/wire"
)

// DecodeZooKeeper is the Decoder of ZooKeeper's client protocol, on port 2181.
func DecodeZooKeeper(log *history.Log, client int, port net.Port) Tap {
	if port != record.ZooKeeperPort {
		return nil
	}
	return tap.ForGuest(log, client)
}

// serverNames names the servers at the given addresses "zk1", "zk2" and so on, and all of them "zookeeper".
func serverNames(servers []string) socket.Group {
	g := socket.Group{All: "zookeeper", Each: "zk"}
	for _, a := range servers {
		if host, _, err := net.Addr(a).Split(); err == nil {
			g.Hosts = append(g.Hosts, host)
		}
	}
	return g
}

// epilogue returns what a connection to the port reads after the run, or nil if it is refused. "Your session has expired"
// is the one answer upon which a ZooKeeper client gives up all its watches and requests.
func epilogue(port net.Port) []byte {
	if port != record.ZooKeeperPort {
		return nil
	}
	var e wire.Encoder
	mark := e.Begin()
	(&wire.ConnectResponse{Password: make([]byte, 16)}).Encode(&e)
	e.End(mark)
	return e.Buf
}

// isPing reports whether one read or write is a ping, its reply, or only the length of a packet. None wakes the user's code.
func isPing(data []byte) bool {
	const length, request, reply = 4, 8, 16
	switch len(data) {
	case length + request, length + reply:
		data = data[length:]
	case reply:
	default:
		return len(data) == length
	}
	return int32(binary.BigEndian.Uint32(data)) == wire.XidPing
}
