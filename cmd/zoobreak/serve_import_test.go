package main_test

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestServeNamesTheCommandsForApachesData(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("../../testdata/apache-zookeeper")))
	refused := func(args ...string) string {
		c := exec.CommandContext(t.Context(), binary, append([]string{"serve", "--data", ".", "--client", "127.0.0.1:0"}, args...)...)
		c.Dir = dir
		out, err := c.CombinedOutput()
		require.Error(t, err)
		return string(out)
	}
	const command = "zoobreak serve --data . --client 127.0.0.1:0 "
	out := refused("--set", "dataLogDir=logs")
	require.Contains(t, out, command+"--set dataLogDir=logs --import . --import-log logs\n")
	require.Contains(t, out, command+"--set dataLogDir=logs --import none\n")
	require.Contains(t, refused("--import", ".", "--import-log", t.TempDir()), " --import-log none\n")
}
