//go:build zoobreak_exact

package gokit

import (
	"fmt"
	"testing"
	"time"

	"github.com/go-kit/kit/log"
	"github.com/go-kit/kit/sd"
	"github.com/go-kit/kit/sd/zk"
	gozk "github.com/go-zookeeper/zk"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// An instance registers below the path at which consumers look for it, or exits. Its session outlasts every fault.
func TestRegister(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1, Duration: 5 * time.Second}, func(p *zootest.Process) {
		client, err := zk.NewClient(p.Servers(), log.NewLogfmtLogger(p.Output()), zk.SessionTimeout(10*time.Second))
		if err != nil {
			return
		}
		defer client.Stop()
		if client.Register(&zk.Service{Path: "/services", Name: "search", Data: []byte(p.Host())}) == nil {
			p.Registered("/services/search")
			<-p.Context().Done()
		}
	}, zootest.Without(fault.Expire), zootest.LongestOutage(5*time.Second))
}

// The same through the Registrar, which returns no error.
func TestRegistrar(t *testing.T) {
	zootest.Hunt(t, zootest.World{Duration: 5 * time.Second}, func(p *zootest.Process) {
		logger := log.NewLogfmtLogger(p.Output())
		client, err := zk.NewClient(p.Servers(), logger, zk.SessionTimeout(10*time.Second))
		if err != nil {
			return
		}
		defer client.Stop()
		zk.NewRegistrar(client, zk.Service{Path: "/services", Name: "search", Data: []byte(p.Host())}, logger).Register()
		p.Registered("/services/search")
		<-p.Context().Done()
	}, zootest.Without(fault.Expire), zootest.LongestOutage(5*time.Second))
}

// As TestRegister, with a session that may expire.
func TestRegisterAcrossSessions(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		client, err := zk.NewClient(p.Servers(), log.NewLogfmtLogger(p.Output()))
		if err != nil {
			return
		}
		defer client.Stop()
		if client.Register(&zk.Service{Path: "/services", Name: "search", Data: []byte(p.Host())}) == nil {
			p.Registered("/services/search")
			<-p.Context().Done()
		}
	})
}

// A consumer follows the instances of a service.
func TestInstancer(t *testing.T) {
	zootest.Hunt(t, zootest.World{Clients: 1}, func(p *zootest.Process) {
		logger := log.NewLogfmtLogger(p.Output())
		client, err := zk.NewClient(p.Servers(), logger)
		if err != nil {
			return
		}
		defer client.Stop()
		instancer, err := zk.NewInstancer(client, "/search", logger)
		if err != nil {
			return
		}
		defer instancer.Stop()
		go runInstances(p)
		events := make(chan sd.Event, 1000)
		for instancer.Register(events); p.Running(); {
			select {
			case e := <-events:
				p.ViewChildren("/search", e.Instances)
			case <-p.Context().Done():
			}
		}
	})
}

// runInstances adds an instance every second. The Instancer reports data and not names, so each node has its name as data.
func runInstances(p *zootest.Process) {
	conn, _, err := gozk.Connect(p.Servers(), 4*time.Second)
	if err != nil {
		return
	}
	defer conn.Close()
	for i := 0; i < 15 && p.Running(); i++ {
		name := fmt.Sprint("instance-", i)
		conn.Create("/search/"+name, []byte(name), 0, gozk.WorldACL(gozk.PermAll))
		time.Sleep(time.Second)
	}
}
