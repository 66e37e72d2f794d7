package zooserver_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/zooserver"
)

func TestImportSurvivesARestart(t *testing.T) {
	t.Parallel()
	z := zooserver.Start(t, zooserver.InMemory(), zooserver.Version("3.9"), zooserver.Import("../testdata/apache-zookeeper", ""))
	before := z.Tree().String()
	require.Contains(t, before, `/app/config "v2" version 2`)
	require.NoError(t, z.Server(1).Restart())
	require.Equal(t, before, z.Tree().String())
}
