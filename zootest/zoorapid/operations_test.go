package zoorapid_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/zootest"
	"github.com/zoobreak/zoobreak/zootest/zoorapid"
)

func TestOperationsReachTheClientsOfACluster(t *testing.T) {
	type step struct{ number int }
	arrives := zootest.Promise{ID: "arrives", Quote: "Operations arrive.", Class: outcome.Bug}
	server := zootest.Role{Name: "server", Count: 1, Run: func(p *zootest.Process) { <-p.Context().Done() }}
	client := zootest.Role{Name: "client", Count: 2, Run: func(p *zootest.Process) {
		next := 1
		for s := range zoorapid.Planned[step](p) {
			require.True(t, s.number == next || s.number > next && p.Life() > 1, "a restarted client goes on with the later operations")
			next = s.number + 1
			arrives.Looked(p, "") // without operations the hunt is vacuous, and fails
		}
	}}
	cluster := zootest.Cluster{Servers: []zootest.Role{server}, Clients: []zootest.Role{client}}
	zootest.HuntCluster(t, cluster, zoorapid.Operations(rapid.Just([]step{{1}, {2}, {3}})), zootest.Judge(arrives.Checker()), zootest.Seeds(3))
}
