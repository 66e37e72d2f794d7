//go:build unix

package readme

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestPytestRunsTheREADME(t *testing.T) {
	slowtest.LongOnly(t, "it hunts twice with no setting")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	const page, file = "README.md", "test_service.py"
	require.Equal(t, commandOf(t, "docs/install.md", "pip install ./"), commandOf(t, page, "pip install ./"))
	x := openTutorial(t, page, "python3 -c 'import kazoo, pytest'")
	x.copyIn(pythonPackage) // TestPipInstallsFromTheClone installs it
	pytest := "python3 -m " + commandOf(t, page, "pytest") + " -p zoobreak.pytest_plugin " + file

	test := blocksOf(t, page, "python")[0]
	x.write(file, test)
	out, exit := x.sh(pytest)
	require.Equal(t, 1, exit, out)
	requireShown(t, blocksOf(t, page, "text")[3], out)

	const pause = "        time.sleep(1)\n"
	require.Contains(t, document(t, page), "Call `register(zk)` in the loop")
	x.write(file, strings.Replace(test, pause, pause+"        register(zk)\n", 1))
	x.expect(pytest, 0, "1 saved plan and ")
}
