package main_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// clusterTest has a checker that only this test knows.
const clusterTest = `package shopping

import (
	"testing"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/zootest"
)

var stocked = zootest.Promise{ID: "stocked", Quote: "The shelf is never empty.", Class: outcome.Bug}

func TestShelf(t *testing.T) {
	zootest.HuntCluster(t, zootest.Cluster{
		Servers: []zootest.Role{{Name: "shelf", Count: 1, Run: func(p *zootest.Process) { <-p.Context().Done() }}},
		Clients: []zootest.Role{{Name: "buyer", Count: 1, Run: func(p *zootest.Process) { stocked.Looked(p, "it is empty") }}},
	}, zootest.Judge(stocked.Checker()))
}
`

func TestCheckOfAFindingOfAUsersTest(t *testing.T) {
	t.Parallel()
	long(t)
	dir := usersModule(t)
	file := filepath.Join(dir, "root_test.go")
	write(t, file, clusterTest)
	out, err := goTestIn(dir)
	require.Error(t, err, out)
	found, err := filepath.Glob(filepath.Join(dir, "zoobreak-out", "TestShelf-*"))
	require.NoError(t, err)
	require.Len(t, found, 1, out)

	for _, command := range []string{"replay", "check"} {
		r := zoobreakIn(t, dir, command, found[0])
		require.Equal(t, 1, r.code, r.err)
		require.NotContains(t, r.err, "deterministic copy", "%s must obey ZOOBREAK_TIER=A", command)
		require.Regexp(t, `stocked \[bug\]: client A at [\d.]+s: it is empty`, r.out, command)
	}

	require.NoError(t, os.Remove(file))
	r := zoobreakIn(t, dir, "check", found[0])
	require.Equal(t, 2, r.code, r.out+r.err)
	require.Regexp(t, `(?s)UNKNOWN.*the checkers of TestShelf did not run: .*TestShelf`, r.out)
}
