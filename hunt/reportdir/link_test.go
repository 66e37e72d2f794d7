package reportdir_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/reportdir"
)

func TestOnlySharedFilesBecomeReadOnly(t *testing.T) {
	from, to := t.TempDir(), t.TempDir()
	for _, name := range []string{hunt.HistoryFile, "plan.json"} {
		require.NoError(t, os.WriteFile(filepath.Join(from, name), nil, 0o600))
	}
	require.NoError(t, reportdir.LinkRun(from, to))
	for file, mode := range map[string]os.FileMode{filepath.Join(to, hunt.HistoryFile): 0o400, filepath.Join(from, "plan.json"): 0o600} {
		info, err := os.Stat(file)
		require.NoError(t, err)
		require.Equal(t, mode, info.Mode(), file)
	}
}
