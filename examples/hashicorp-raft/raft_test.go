package hashicorpraft

import (
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"

	"github.com/zoobreak/zoobreak/checkers/registers"
	"github.com/zoobreak/zoobreak/zootest"
)

const servers = 3

// cluster is three servers and two clients. With local, servers answer reads from their own copy.
// The disks are like ext4, because the file store syncs a snapshot's files, but not the directory that names them.
func cluster(local bool) zootest.Cluster {
	return zootest.Cluster{
		Servers: []zootest.Role{{Name: "raft", Count: servers, Disk: true, SyncCommitsName: true, Run: func(p *zootest.Process) {
			open := func(logger hclog.Logger) (stores, error) { return openFiles(p.Dir(), logger) }
			serve(&server{p: p, members: p.HostsOf("raft"), open: open, local: local})
		}}},
		Clients: []zootest.Role{{Name: "client", Count: 2, Run: func(p *zootest.Process) {
			c := &client{p: p, servers: p.HostsOf("raft"), spread: local}
			defer c.move()
			for n := 0; p.Running(); n++ {
				c.do(n)
				time.Sleep(40 * time.Millisecond)
			}
		}}},
		Probe:    writeAndRead,
		Duration: 5 * time.Second, Settle: 6 * time.Second, ServerClocks: true,
	}
}

// serve runs the server, and in half of all runs shuts it down once on the way.
func serve(s *server) {
	live := func(done <-chan struct{}) {
		if err := s.live(done); err != nil {
			panic(err)
		}
	}
	at := time.Duration(1000+s.p.Seed().Of("at").Below(3500)) * time.Millisecond
	if s.p.Seed().Of("restarts").Chance(1, 2) && s.p.Elapsed() < at {
		shutdown := make(chan struct{})
		time.AfterFunc(at-s.p.Elapsed(), func() { close(shutdown) })
		live(shutdown)
	}
	if s.p.Running() {
		live(s.p.Context().Done())
	}
}

// writeAndRead tries each server in turn, until one has answered a write and a read.
func writeAndRead(p *zootest.Process) (err error) {
	c := &client{p: p, servers: p.HostsOf("raft")}
	defer c.move()
	for range servers {
		if err = c.do(0); err == nil {
			return c.do(1)
		}
	}
	return err
}

func TestARegisterOnRaft(t *testing.T) {
	zootest.HuntCluster(t, cluster(false), zootest.Judge(registers.Model()))
}

// A follower applies a write later than the leader answers it.
func TestReadingTheLocalCopy(t *testing.T) {
	zootest.HuntCluster(t, cluster(true), zootest.Judge(registers.Model()), zootest.Expect("LIN-register: register.read"))
}
