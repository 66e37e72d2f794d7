package readme

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// The example is a template, so it and its tests may use nothing that is internal to this module.
func TestTheRegisterCompilesInAnotherModule(t *testing.T) {
	parallelWithShortSeedsInCI(t)
	dir := moduleOf(t, "package register\n")
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join(root, "scenarios", "register"))))
	// Loading the packages refuses an internal import, and nothing else can make the copy differ. Compiling is slow.
	load := slowtest.Size([]string{"list", "-test", "-deps", "."}, []string{"test", "."})
	out, err := inModule(t, dir, load...)
	require.NoError(t, err, out)

	internal := "package register\n\nimport _ \"github.com/zoobreak/zoobreak/internal/lib/rng\"\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "internal.go"), []byte(internal), 0o666))
	out, _ = inModule(t, dir, load...)
	require.Contains(t, out, "use of internal package")
}
