package spec_test

import (
	"fmt"
	"os/exec"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/wire"
)

// besideZooKeeper has the servers 1 to 3 of ZooKeeper, the brokers 4 and 5, and the database 6.
func besideZooKeeper(t *testing.T, faults string) *scenarios.Scenario {
	realproc.Need(t)
	s, _, err := readShort(fmt.Appendf(nil, `{"zookeeper": 3, "faults": %s, "roles": [
		{"name": "broker", "server": true, "count": 2, "depends_on": "zookeeper", "command": "sleep 99"},
		{"name": "db", "server": true, "command": "sleep 99"}]}`, faults))
	require.NoError(t, err)
	return s
}

func TestZooKeepersPatternsObeyTheFile(t *testing.T) {
	for faults, c := range map[string]struct {
		aimed int   // of 40 plans
		named []int // by those plans
	}{
		`{}`:                       {26, []int{1, 2, 3, 4, 5, 6}},
		`{"roles": ["broker"]}`:    {26, []int{4, 5}},
		`{"spare": ["db"]}`:        {26, []int{1, 2, 3, 4, 5}},
		`{"roles": ["zookeeper"]}`: {},
		`{"kinds": ["kill"]}`:      {},
		`{"roles": ["db"]}`:        {},
		`{"kinds": ["reset"]}`:     {26, []int{1, 2, 3, 4, 5, 6}},
	} {
		s, aimed := besideZooKeeper(t, faults), 0
		var named []int
		for seed := uint64(1); seed <= 40; seed++ {
			p := s.Draw(seed)
			require.NoError(t, s.Admit(p), faults)
			if !p.AimsAtZooKeeper {
				continue
			}
			aimed++
			for _, f := range p.Faults {
				servers, _ := f.Who.Named()
				named = append(named, servers...)
				assert.True(t, s.Production || slices.Contains(s.Faults.Kinds, f.Kind), "%s is not among the kinds", f)
				restarts := f.Kind == fault.Kill || f.Kind == fault.PowerLoss
				assert.False(t, restarts && slices.Max(append(servers, 0)) > 3, "%s restarts a server of the user", f)
			}
		}
		slices.Sort(named)
		assert.Equal(t, c.aimed, aimed, faults)
		assert.Equal(t, c.named, slices.Compact(named), faults)
	}
}

// chrootedBroker registers below a node that only the import has.
const chrootedBroker = `import os, time, kazoo.client
zk = kazoo.client.KazooClient(os.environ['ZOOKEEPER'] + '/imported')
zk.start()
zk.create('/' + os.environ['ZOOBREAK_INSTANCE'], ephemeral=True)
time.sleep(999)`

func TestAPropertyKnowsWhichServerOwnsANode(t *testing.T) {
	slowtest.EndToEnd(t)
	realproc.Need(t)
	if err := exec.Command("/usr/bin/python3", "-c", "import kazoo").Run(); err != nil {
		t.Skip("kazoo: ", err)
	}
	if !netns.Enter(t) {
		return
	}
	const file = `{"zookeeper": 3, "roles": [{"name": "broker", "server": true, "count": 2, "command": ["/usr/bin/python3", "-c", %q]}]}`
	s, _, err := readShort(fmt.Appendf(nil, file, chrootedBroker))
	require.NoError(t, err)
	var nodes []tree.Stored
	for _, path := range []wire.Path{"/", "/imported", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"} {
		nodes = append(nodes, tree.Stored{Path: path, ACL: wire.WorldACL(wire.PermAll)})
	}
	require.NoError(t, s.StartFrom(nodes))
	owners := map[string]string{}
	s.Properties = []properties.Property{{Kind: recorded.Always, Name: "owners", Check: func(t *properties.Tree) error {
		for _, n := range t.Changes("/imported/*") {
			role, instance := t.Process(t.Author())
			owners[n.Name()] = fmt.Sprint(role, " ", instance, " ", n.Owner())
		}
		return nil
	}}}
	p := s.Draw(1)
	p.Faults = nil
	out, _ := scenarios.Run(s, p, scenarios.Options{})
	assert.Empty(t, out.Findings())
	assert.Equal(t, map[string]string{"1": "broker 1 -4", "2": "broker 2 -5"}, owners)
}
