package zootest

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func init() {
	victims = append(victims, testing.InternalTest{Name: "Mendable", F: func(t *testing.T) {
		Hunt(t, small, func(p *Process) {
			alone(p)
			if os.Getenv("ZOOTEST_MENDED") == "" {
				t.Error("it is broken")
			}
		}, asProcesses, Strict())
	}})
}

func TestAPlanOfAnotherArchitecture(t *testing.T) {
	realproc.Need(t)
	slowtest.Mark(t)
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	run := func(passes bool, args ...string) string {
		t.Helper()
		passed, output := victim(t, dir, "^Mendable$", append(args, "-zoobreak.shrink=0", "-zoobreak.workers=1")...)
		require.Equal(t, passes, passed, output)
		return output
	}
	run(false)
	file := files(t, filepath.Join(dir, kept, "*.json"))[0]
	r, err := hunt.LoadRepro(file)
	require.NoError(t, err)
	other := map[string]string{"amd64": "arm64", "arm64": "amd64"}[runtime.GOARCH]
	r.Plan.Architecture, r.Digest = other, "0123456789abcdef"
	require.NoError(t, os.WriteFile(file, r.JSON(), 0o666))
	require.Contains(t, run(false, "-zoobreak.seeds=0"), "the plan was saved on "+other)

	t.Setenv("ZOOTEST_MENDED", "1")
	require.Regexp(t, `(?s)foreign: it shows nothing on .*--- PASS`, run(true, "-zoobreak.seeds=1..2"))
	require.Contains(t, run(true, "-zoobreak.seeds=0"), "--- SKIP")
}
