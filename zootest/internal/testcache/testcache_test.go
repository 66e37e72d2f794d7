package testcache

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyTheTemporaryFilesOfThisTestAreTransient(t *testing.T) {
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	for dir, age := range map[string]time.Duration{"new1234567": -time.Hour, "old1234567": time.Hour} {
		require.NoError(t, os.Mkdir(filepath.Join(temp, dir), 0o777))
		require.NoError(t, os.Chtimes(filepath.Join(temp, dir), time.Time{}, started.Add(-age)))
	}
	for name, want := range map[string]bool{
		"override.conf": false, "app/override.conf": false, "old1234567/missing": false,
		"new1234567/missing": true, "removed1234567": true, "removed1234567/001/file": true,
	} {
		assert.Equal(t, want, isTransient(filepath.Join(temp, name)), name)
	}
}
