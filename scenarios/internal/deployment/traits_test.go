package deployment

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// warnedWorld keeps the warnings.
type warnedWorld struct {
	fakeWorld
	warnings []history.Warning
}

func (w *warnedWorld) Warn(x history.Warning) { w.warnings = append(w.warnings, x) }

func realProcess(name string, traits resolved.Traits) resolved.Process {
	return resolved.Process{Role: resolved.Role{Name: name, Count: 1, Kind: resolved.RealProcess, Traits: traits}, Instance: 1}
}

// deploymentOf has one server and one client with these traits, and no processes yet.
func deploymentOf(server, client resolved.Traits) (*Deployment, *warnedWorld) {
	w := &warnedWorld{fakeWorld: fakeWorld{sim: sim.New(sim.Config{Link: sim.LocalLink})}}
	s := &resolved.Scenario{
		Servers: []resolved.Process{realProcess("db", server)}, Clients: []resolved.Process{realProcess("app", client)},
		Kinds: resolved.Kinds{resolved.RealProcess}, System: &deploy.System{},
	}
	return New(w, s, &resolved.Plan{Servers: 1, Clients: 1}, Options{}), w
}

func TestTraitsDecideWhatIsObserved(t *testing.T) {
	for name, c := range map[string]struct {
		server, client resolved.Traits
		observed       bool
	}{
		"a client of ZooKeeper alone": {client: resolved.Traits{UsesZooKeeper: true}},
		"a client of a serving role":  {resolved.Traits{Serves: true}, resolved.Traits{Calls: true}, true},
		"both use ZooKeeper too":      {resolved.Traits{Serves: true, UsesZooKeeper: true}, resolved.Traits{Calls: true, UsesZooKeeper: true}, true},
	} {
		t.Run(name, func(t *testing.T) {
			d, w := deploymentOf(c.server, c.client)
			assert.Equal(t, c.observed, d.packets != nil, "replies are read")
			assert.Equal(t, c.observed, d.claims.deliveries != nil, "deliveries are watched")

			d.hosts = []capture.Host{{Addr: netip.MustParseAddr(sim.ClientHost(1)), Name: "app1", Process: 1}}
			assert.Equal(t, c.observed, d.hostNames()[1] == "app1", "hosts have their names")

			var config trap.Config
			d.supervise(&config, guest.Spec{Index: history.ServerAsClient(1)}, d.scenario.Servers[0].Role)
			assert.NotNil(t, config.Exited)
			assert.Equal(t, c.observed, config.Dialed != nil, "the supervisor sees dials")

			d.log.Fact(history.Fact{Kind: history.Dialed, Client: 1, Guest: &history.Guest{Address: "127.0.0.1:80", Error: "connection refused"}})
			d.warnOfUnconnectedRoles()
			assert.Equal(t, c.observed, len(w.warnings) == 1, "a client that never connects gets a warning")
		})
	}
}
