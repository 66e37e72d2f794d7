package record

import "github.com/zoobreak/zoobreak/net"

// ZooKeeperPort is the port on which servers speak ZooKeeper's client protocol.
const ZooKeeperPort net.Port = 2181

// IsZooKeeper reports whether an address is a ZooKeeper client port. The history flags such
// connections, because some rules count only those.
func IsZooKeeper(a net.Addr) bool {
	_, port, err := a.Split()
	return err == nil && port == ZooKeeperPort
}
