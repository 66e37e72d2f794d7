//go:build unix

package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// The tests of the README run the commands of this workflow.
func TestTheWorkflowOfFrameworksFollowsTheREADME(t *testing.T) {
	t.Parallel()
	const file, page = "github-junit-pytest.yml", "README.md"
	for name, prefixes := range map[string][]string{"junit": {"mvn -f", "mvn test"}, "pytest": {"pip install ./", "pytest"}} {
		script := jobsOf(t, file)[name].script("")
		require.Contains(t, script, "(cd ../zoobreak && "+commandOf(t, page, prefixes[0])+")")
		require.Contains(t, script, "\n"+commandOf(t, page, prefixes[1])+"\n")
	}
}

func TestThePrintedFixesPassInTierB(t *testing.T) {
	slowtest.LongOnly(t, "it hunts in tier B with no setting")
	passes := func(t *testing.T, dir string) {
		c := exec.Command(zoobreak, "test", "--tier", "B", "-v", "-vet=off")
		c.Dir, c.Env = dir, moduleEnv(t)
		out, err := c.CombinedOutput()
		require.NoError(t, err, "%s", out)
		require.Contains(t, string(out), "100 seeds passed")
	}
	t.Run("lock", func(t *testing.T) { passes(t, moduleOf(t, fixedLock(t))) })
	t.Run("watcher", func(t *testing.T) { passes(t, moduleOf(t, fixedBlock(t, document(t, "docs/go-test.md"), watcher))) })
	t.Run("tutorial", func(t *testing.T) {
		const page = "docs/tutorial.md"
		code, diffs := blocksOf(t, page, "go"), blocksOf(t, page, "diff")
		test := patched(t, patched(t, code[1]+code[2], diffs[0]), diffs[2])
		dir := moduleOf(t, test)
		require.NoError(t, os.WriteFile(filepath.Join(dir, "tasks.go"), []byte(patched(t, code[0], diffs[1])), 0o666))
		passes(t, dir)
	})
}
