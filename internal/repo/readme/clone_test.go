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

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheFirstCommandOfTheREADME(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	const built = "make bin/zoobreak && bin/zoobreak" // make test has built it
	dir := t.TempDir()
	args := strings.Fields(strings.TrimPrefix(commandOf(t, "README.md", built), built))
	out, code := call(t, append(args, "--out", filepath.Join(dir, "zoobreak-out"))...)
	require.Equal(t, 1, code, out)
	shown := regexp.MustCompile("(?s)```text\n(.*?)  To reproduce: .*? replay (\\S+)").FindStringSubmatch(document(t, "README.md"))
	for line := range strings.Lines(shown[1]) {
		require.Contains(t, out, strings.TrimSpace(line))
	}
	for _, file := range []string{"plan.json", "report.html", "timeline.svg"} {
		require.FileExists(t, filepath.Join(dir, shown[2], file))
	}
}

func TestAddingZoobreakFromAClone(t *testing.T) {
	slowtest.LongOnly(t, "it links zoobreak twice, and a test")
	t.Parallel()
	clone, err := filepath.Abs(root)
	require.NoError(t, err)
	dir := t.TempDir()
	sh := func(in, line string) {
		c := exec.Command("sh", "-ec", line)
		c.Dir, c.Env = in, append(os.Environ(), "GOBIN="+filepath.Join(dir, "bin"))
		out, err := c.CombinedOutput()
		require.NoError(t, err, "%s\n%s", line, out)
	}
	sh(clone, commandOf(t, "README.md", "go install")+"; $GOBIN/zoobreak version")

	mine := filepath.Join(dir, "mine")
	require.NoError(t, os.Mkdir(mine, 0o777))
	require.NoError(t, os.Symlink(clone, filepath.Join(dir, "zoobreak")))
	test := regexp.MustCompile("(?s)```go\n(.*?)```").FindStringSubmatch(document(t, "README.md"))[1]
	require.NoError(t, os.WriteFile(filepath.Join(mine, "lock_test.go"), []byte(test), 0o666))
	edit := commandOf(t, "README.md", "go mod edit")
	sh(mine, "go mod init example.org/mine; "+edit+"; go mod tidy; $GOBIN/zoobreak test --tier A | grep -e '--- FAIL: TestLock'")
}
