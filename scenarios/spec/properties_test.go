package spec_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

// huntedFile names the scenario file for a child process of TestPropertiesOfRealProcesses.
const huntedFile = "SPEC_TEST_HUNTED_FILE"

// The hunt runs in a child process, because a test cannot read its own log.
func TestPropertiesOfRealProcesses(t *testing.T) {
	if file := os.Getenv(huntedFile); file != "" {
		s, _, err := readShortFile(file)
		require.NoError(t, err)
		kept := zootest.Always("kept", nothingIsDeleted)
		zootest.HuntScenario(t, s, kept, zootest.Accept("always: kept", "it is meant to fail"), zootest.NoFaults())
		return
	}
	slowtest.EndToEnd(t)
	realproc.Need(t)
	if exec.Command("/usr/bin/python3", "-c", "import kazoo").Run() != nil {
		t.Skip("kazoo is not installed")
	}
	if !netns.Enter(t) {
		return
	}
	file, err := filepath.Abs("testdata/statements.yaml")
	require.NoError(t, err)
	self, err := os.Executable()
	require.NoError(t, err)
	child := exec.Command(self, "-test.v", "-test.run=^"+t.Name()+"$", "-zoobreak.seeds=1..1", "-zoobreak.verbose", "-zoobreak.no-neighbors")
	child.Dir, child.Env = t.TempDir(), append(os.Environ(), huntedFile+"="+file)
	out, err := child.CombinedOutput()
	require.NoError(t, err, "%s", out)
	require.Regexp(t, `(?s)"I am listed": judged 1 time.*1 deadline judged; the longest took 8.*always: kept, violated in 1 run`, string(out))
}

func nothingIsDeleted(t *zootest.Tree) error {
	for _, after := range t.Changes("/a/*") {
		if !after.Exists() {
			return fmt.Errorf("process %d deleted %s", t.Author(), after.Name())
		}
	}
	return nil
}
