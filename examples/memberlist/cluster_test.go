package memberlist

import (
	"encoding/json"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/zootest"
)

// hunt runs three agents. memberlist declares a silent member dead within about 10 s, so faults are drawn around that time.
// Members exchange their whole state every 30 s, and get three such rounds to recover.
func hunt(t *testing.T, rejoin bool, options ...zootest.Option) {
	zootest.HuntCluster(t, zootest.Cluster{
		Servers: []zootest.Role{{Name: "agent", Count: 3, Run: func(p *zootest.Process) {
			if err := (Agent{Peers: p.HostsOf("agent"), Rejoin: rejoin, Log: p.Output()}).Run(p.Context()); err != nil && p.Running() {
				panic(err)
			}
		}}},
		Probe:   allKnowAll,
		Timeout: 10 * time.Second, Duration: time.Minute, Settle: 90 * time.Second,
	}, options...)
}

// allKnowAll asks each agent for its members.
func allKnowAll(p *zootest.Process) error {
	client := &http.Client{Timeout: time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	hosts := p.HostsOf("agent")
	for _, host := range hosts {
		response, err := client.Get("http://" + host + ":8080")
		if err != nil {
			return err
		}
		var members []string
		err = json.NewDecoder(response.Body).Decode(&members)
		response.Body.Close()
		if err != nil {
			return err
		}
		if len(members) < len(hosts) {
			return fmt.Errorf("the cluster is split: %s knows only %v", host, members)
		}
	}
	return nil
}

// After a long partition each side takes the other for dead, and nothing in the library brings them together again.
func TestJoiningOnce(t *testing.T) { hunt(t, false, zootest.Expect("service-recovers")) }

func TestRejoining(t *testing.T) { hunt(t, true, zootest.Seeds(50)) }
