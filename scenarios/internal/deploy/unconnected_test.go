package deploy

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func TestOnlyDefaultFaultsWithoutAConnectionAreExcused(t *testing.T) {
	roles := []Role{{Name: ZooKeeper, Count: 3, Server: true, Dependency: true}, {Name: "db", Count: 2, Server: true}, {Name: "client", Count: 1}}
	for name, c := range map[string]struct {
		listed         bool
		client, server int // that connects; client 0 is the probe
		planned        int
	}{
		"only the probe and ZooKeeper connect": {server: 2},
		"a client connects":                    {client: 1, planned: 2},
		"a server connects":                    {server: 5, planned: 2},
		"the file lists the kinds":             {listed: true, planned: 2},
	} {
		log := &history.Log{Facts: []history.Fact{{Kind: history.Dialed, Client: c.client}}}
		out := &outcome.Outcome{Faults: []outcome.FaultCount{{Kind: "reset", Armed: 1}, {Kind: "expire", Armed: 1}, {Kind: "kill", Armed: 1}}}
		(&System{Roles: roles, OnlyListedKinds: c.listed}).ExcuseUnconnected(log, out, func(server int) bool { return server == c.server })
		assert.Equal(t, c.planned, out.Faults[0].Armed+out.Faults[1].Armed, name)
		assert.Equal(t, 1, out.Faults[2].Armed, name)
		assert.Equal(t, c.planned == 0, len(out.Unchecked) == 1, name)
	}
}
