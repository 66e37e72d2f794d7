//go:build zoobreak_exact

package nats_test

import (
	"fmt"
	"net/url"
	"time"

	"github.com/nats-io/nats-server/v2/server"

	"github.com/zoobreak/zoobreak/zootest"
)

// servers is a JetStream cluster. By default NATS syncs its files every two minutes.
func servers(syncAlways bool) []zootest.Role {
	return []zootest.Role{{Name: "nats", Count: 3, Disk: true, SyncCommitsName: true, Run: func(p *zootest.Process) {
		options := &server.Options{
			ServerName: fmt.Sprint("nats", p.Instance()), NoSigs: true,
			JetStream: true, StoreDir: p.Dir(), SyncAlways: syncAlways,
			Cluster: server.ClusterOpts{Name: "test", Port: 6222},
		}
		for _, host := range p.HostsOf("nats") {
			options.Routes = append(options.Routes, &url.URL{Scheme: "nats", Host: host + ":6222"})
		}
		s, err := server.NewServer(options)
		if err != nil {
			panic(err)
		}
		s.ConfigureLogger()
		s.Start()
		defer s.Shutdown()
		reportLeadership(p, s)
	}}}
}

// reportLeadership lets faults aim at the leader of the stream.
func reportLeadership(p *zootest.Process, s *server.Server) {
	var led bool
	for ; p.Running(); time.Sleep(100 * time.Millisecond) {
		leads := s.JetStreamIsStreamLeader(server.DEFAULT_GLOBAL_ACCOUNT, stream)
		if leads && !led {
			p.Leads(term(s))
		} else if led && !leads {
			p.Follows()
		}
		led = leads
	}
}

// term returns that of the stream, which is the only Raft group of its account.
func term(s *server.Server) uint64 {
	const account = server.DEFAULT_GLOBAL_ACCOUNT
	for _, group := range (*s.Raftz(&server.RaftzOptions{AccountFilter: account}))[account] {
		return group.Term
	}
	return 0
}
