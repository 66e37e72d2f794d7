package zoocfg_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestKeysThatDependOnTheVersion(t *testing.T) {
	const keys = "multiRead.maxOps=0\nzookeeper.multiRead.maxResponseBytes=4294967296\nznode.container.maxNeverUsedIntervalMs=0\n"
	cfg, warnings, err := build(t, keys+"zookeeperVersion=3.10")
	require.NoError(t, err)
	require.Empty(t, warnings)
	require.Equal(t, []int64{-1, 1 << 32, -1}, []int64{int64(cfg.MultiReadOps), cfg.MultiReadBytes, int64(cfg.NeverUsed)})

	cfg, warnings, err = build(t, keys)
	require.NoError(t, err)
	require.Empty(t, warnings)
	require.Equal(t, []int64{-1, 1 << 32, 0}, []int64{int64(cfg.MultiReadOps), cfg.MultiReadBytes, int64(cfg.NeverUsed)})

	cfg, warnings, err = build(t, keys+"zookeeperVersion=3.8.7")
	require.NoError(t, err)
	require.Len(t, warnings, 2)
	require.Contains(t, warnings[0], "multiRead.maxOps: ignored, because zookeeperVersion=3.8.7 has no such limit")
	require.Equal(t, []int64{0, 0, 0}, []int64{int64(cfg.MultiReadOps), cfg.MultiReadBytes, int64(cfg.NeverUsed)})

	_, _, err = build(t, "zookeeperVersion=3.10\nmultiRead.maxOps=many")
	require.ErrorContains(t, err, "it must be a number")
}

func TestAServersLineMayHaveASecureAddress(t *testing.T) {
	const version = "zookeeperVersion=3.10\n"
	const members = "myid=1\nserver.1=a:2888:3888;2181\nserver.2=b:2888:3888;;2281\n"
	cfg, _, err := build(t, version+members)
	require.NoError(t, err)
	require.Contains(t, cfg.Ensemble.Lines(), "server.2=b:2888:3888:participant;;0.0.0.0:2281")

	_, _, err = build(t, members)
	require.ErrorContains(t, err, "a second client address needs zookeeperVersion=3.10")
	_, _, err = build(t, version+members+"myid=2\nsecureClientPort=2282")
	require.ErrorContains(t, err, "it differs from the client address 2281 in server.2")
	_, _, err = build(t, version+members+"myid=2")
	require.ErrorContains(t, err, "ssl.keyStore.location", "the line turns TLS on")
}
