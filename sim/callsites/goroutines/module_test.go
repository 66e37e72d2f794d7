package goroutines

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
)

func TestWhichFramesAModuleHas(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "lib"), 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module example.com/lock.go\n"), 0o666))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "lib/go.mod"), []byte("module other.example/lib\n"), 0o666))
	dotted := Module{Path: "example.com/lock.go", Dir: dir}
	inRoot := func(file string) history.Site {
		return history.Site{Package: "example.com/lock%2ego", File: filepath.Join(dir, file)}
	}
	assert.True(t, dotted.has(inRoot("lock.go")))
	assert.False(t, dotted.has(inRoot("lib/lib.go")), "an inlined closure of a replaced module")
	assert.False(t, dotted.has(inRoot("vendor/other.example/lib/lib.go")), "or of a vendored one")

	trimmed := Module{Path: "mylock", Dir: dir}
	assert.True(t, trimmed.has(history.Site{Package: "mylock", File: "mylock/lock.go", Origin: history.InStandard}))
	assert.False(t, trimmed.has(history.Site{Package: "sync", File: "sync/mutex.go", Origin: history.InStandard}))
}
