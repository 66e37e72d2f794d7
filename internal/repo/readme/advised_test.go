//go:build unix

package readme

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"
)

// advised returns a shell line that runs a command with the README's settings for a service.
func advised(t *testing.T, command string) string {
	return commandOf(t, "README.md", "export ZOOBREAK_") + "; " + command
}

// The tests of the README run the commands of this workflow.
func TestTheWorkflowOfFrameworksFollowsTheREADME(t *testing.T) {
	t.Parallel()
	const file, page = "github-junit-pytest.yml", "README.md"
	var workflow struct{ Env map[string]string }
	require.NoError(t, yaml.Unmarshal([]byte(document(t, "docs/ci/"+file)), &workflow))
	for _, setting := range strings.Fields(commandOf(t, page, "export ZOOBREAK_"))[1:] {
		name, value, _ := strings.Cut(setting, "=")
		require.Equal(t, value, workflow.Env[name], name)
	}
	for name, prefixes := range map[string][]string{"junit": {"mvn -f", "mvn test"}, "pytest": {"pip install ./", "pytest"}} {
		script := jobsOf(t, file)[name].script("")
		require.Contains(t, script, "(cd ../zoobreak && "+commandOf(t, page, prefixes[0])+")")
		require.Contains(t, script, "\n"+commandOf(t, page, prefixes[1])+"\n")
	}
}

// Kills and pauses need tier B.
func TestThePrintedFixesPassInTierB(t *testing.T) {
	if !*tierB {
		t.Skip("it builds for tier B: make readme-exact")
	}
	passes := func(t *testing.T, dir string) {
		c := exec.Command("sh", "-c", advised(t, zoobreak+" test --tier B -v -vet=off"))
		c.Dir, c.Env = dir, moduleEnv()
		out, err := c.CombinedOutput()
		require.NoError(t, err, "%s", out)
		require.Contains(t, string(out), "200 seeds passed")
	}
	t.Run("lock", func(t *testing.T) { passes(t, moduleOf(t, fixedLock(t))) })
	t.Run("watcher", func(t *testing.T) { passes(t, moduleOf(t, fixedBlock(t, document(t, "docs/go-test.md"), watcher))) })
	t.Run("tutorial", func(t *testing.T) {
		const page = "docs/tutorial.md"
		code, diffs := blocksOf(t, page, "go"), blocksOf(t, page, "diff")
		test := patched(t, patched(t, code[1]+code[2], diffs[0]), diffs[2])
		name := regexp.MustCompile("`(fmt.Sprint.*)`").FindStringSubmatch(document(t, page))[1]
		dir := moduleOf(t, strings.Replace(test, `fmt.Sprint("/open/task", round)`, name, 1))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "tasks.go"), []byte(patched(t, code[0], diffs[1])), 0o666))
		passes(t, dir)
	})
}
