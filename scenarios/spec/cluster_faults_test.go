package spec_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/zootest"
)

func TestAClusterGetsTheSameFaultsAsItsFile(t *testing.T) {
	t.Parallel()
	fromFile, _, err := readShort([]byte(`{"with": ["pauses", "kills", "clocks", "server-clocks", "disk-errors", "disk-damage"], "roles": [
		{"name": "store", "server": true, "count": 3, "disk": true, "command": "sleep 9"},
		{"name": "proxy", "server": true, "command": "sleep 9"},
		{"name": "app", "count": 2, "command": "sleep 9"}]}`))
	require.NoError(t, err)
	sleep := &zootest.Command{Args: []string{"sleep", "9"}}
	fromGo := zootest.Cluster{
		Servers: []zootest.Role{{Name: "store", Count: 3, Disk: true, Command: sleep}, {Name: "proxy", Count: 1, Command: sleep}},
		Clients: []zootest.Role{{Name: "app", Count: 2, Command: sleep}},

		ClientPauses: true, ClientKills: true, ClientClocks: true, ServerClocks: true, DiskErrors: true, DiskDamage: true,
	}.Scenario()
	fromGo.Name = fromFile.Name
	for seed := range uint64(60) {
		require.Equal(t, fromFile.Draw(seed).Faults, fromGo.Draw(seed).Faults, "seed %d", seed)
	}
}
