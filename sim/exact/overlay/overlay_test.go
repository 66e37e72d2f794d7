package overlay

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// originals is where the release that runs this test has its standard library.
func originals(t *testing.T) string {
	t.Helper()
	s, err := Machine{Env: os.Environ()}.ask("")
	require.NoError(t, err)
	return filepath.Join(s.GOROOT, "src")
}

func TestAnUntestedReleaseMustCompile(t *testing.T) {
	broken := Toolchain{Release: "go1.27.0", Go: "go", Env: []string{"GOFLAGS=-overlay=" + filepath.Join(t.TempDir(), "missing.json")}}
	require.NoError(t, broken.verify(), "a tested release is not compiled")
	broken.Release = "go1.99.0"
	require.ErrorContains(t, broken.verify(), "go1.99.0 is not supported: the deterministic runtime works with Go 1.27")
}

func TestACandidateVouchesOnlyForItself(t *testing.T) {
	defer func(rows []string) { tested = rows }(tested)
	tested = []string{"go1.40.2", "go1.41.5", "go1.42rc1"}
	for release, want := range map[string]bool{
		"go1.41.0": true, "go1.41.9 X:jsonv2": true, "go1.42rc1": true, "go1.42rc2": false, "go1.42.0": false, "go1.39.1": false,
	} {
		require.Equal(t, want, isTested(release), release)
	}
	require.Equal(t, "Go 1.40, 1.41 and 1.42rc1", supported())
	require.Equal(t, "go1.41.5", recommended())
}

// A release that is not as expected is refused, with the name of the file: half of a scheduler
// would be worse than none.
func TestAnUnknownRuntimeIsRefused(t *testing.T) {
	from, dir := originals(t), t.TempDir()
	files, err := patch(runtime.Version(), from)
	require.NoError(t, err)
	for file := range files {
		source, err := os.ReadFile(filepath.Join(from, file))
		if os.IsNotExist(err) {
			continue // an addition
		}
		require.NoError(t, err)
		if file == "runtime/sema.go" {
			source = append(source, "\nfunc internal_sync_nanotime() int64 {\n"...)
		}
		require.NoError(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(file)), 0o777))
		require.NoError(t, os.WriteFile(filepath.Join(dir, file), source, 0o666))
	}
	_, err = patch("go1.99", dir)
	require.Regexp(t, `^go1.99 is not supported: the deterministic runtime works with Go 1.27.*; select one with GOTOOLCHAIN, as in GOTOOLCHAIN=go1\.\d+\.\d+ \(runtime/sema.go: the hunk at scheduler.diff:\d+ matches more than once\)$`, err.Error())
	require.NoError(t, os.Remove(filepath.Join(dir, "runtime/time.go")))
	_, err = patch("go1.99", dir)
	require.ErrorContains(t, err, "(runtime/time.go: open ")
}

func TestAMovedCacheGetsANewList(t *testing.T) {
	first, moved := filepath.Join(t.TempDir(), "first"), filepath.Join(t.TempDir(), "moved")
	_, err := Machine{Env: os.Environ(), Cache: first}.Prepare("")
	require.NoError(t, err)
	require.NoError(t, os.Rename(first, moved))

	toolchain, err := Machine{Env: os.Environ(), Cache: moved}.Prepare("")
	require.NoError(t, err)
	list, err := readList(toolchain.list)
	require.NoError(t, err)
	require.NotEmpty(t, list.Replace)
	for _, file := range list.Replace {
		require.FileExists(t, file)
	}
}

// What GOFLAGS says already stays in force.
func TestFlagsAreMerged(t *testing.T) {
	for flags, want := range map[string]string{
		"":                                       "-ldflags=-s=false -tags=zoobreak_exact -overlay=/o",
		`-ldflags=-w  "-a=it's b" '-tags=a b'`:   `"-a=it's b" '-ldflags=-w -s=false' '-tags=a b,zoobreak_exact' -overlay=/o`,
		"-trimpath --tags=a,b -overlay=/x -race": "-trimpath -race -ldflags=-s=false -tags=a,b,zoobreak_exact -overlay=/o",
	} {
		require.Equal(t, want, merge(flags, "zoobreak_exact", "/o"))
	}
	require.Contains(t, merge("", "zoobreak_exact", "/my files/o"), " '-overlay=/my files/o'")
}

// What all of this is for: a program that leaves everything to chance runs alike, many times (see
// sim/exact), and all that guests can do otherwise, they can. The first build takes a while.
func TestEqualSeedsGiveEqualRuns(t *testing.T) {
	slowtest.Rebuilds(t)
	exact, err := Prepare("")
	require.NoError(t, err)
	out, err := exact.Command("", "test", "-count=1", "-v", "github.com/zoobreak/zoobreak/sim/exact", "github.com/zoobreak/zoobreak/sim/guest", "github.com/zoobreak/zoobreak/hunt/worker",
		"github.com/zoobreak/zoobreak/internal/testkit/disktest").CombinedOutput()
	require.NoError(t, err, string(out))
	require.Regexp(t, slowtest.Size("40", "200")+` runs, each [0-9a-f]{16} after \d+ events`, string(out))
	t.Log(string(out))
}
