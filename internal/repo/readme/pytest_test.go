//go:build unix

package readme

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const pythonPackage = "cmd/zoobreak/packages/python"

// The package has its own tests, in pytest.
func TestThePythonPackage(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	for name, python := range map[string]string{"system": "python3", "other": os.Getenv("OTHER_PYTHON")} {
		t.Run(name, func(t *testing.T) {
			if python == "" {
				t.Skip("OTHER_PYTHON names no second interpreter")
			}
			if name == "system" && os.Getenv("OTHER_PYTHON") != "" {
				slowtest.LongOnly(t, "the other interpreter runs the same tests")
			}
			x := openTutorial(t, keepingPage, python+" -c 'import kazoo, pytest'")
			x.copyIn(pythonPackage)
			x.expect(python+" -m pytest -q --basetemp=temp tests", 0, " passed")
		})
	}
}

// The binary of these tests stands in for a new one. scripts/python-versions.sh compiles it, from a git URL.
func TestPipInstallsFromTheClone(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	x := openTutorial(t, "docs/install.md", hasWheelTools)
	clone, err := filepath.Abs(root)
	require.NoError(t, err)
	x.env = append(os.Environ(), "PYTHONDONTWRITEBYTECODE=1", "VERSION=of another project")
	install := commandOf(t, "docs/install.md", "pip install ./")
	x.expect("ln -s '"+clone+"/cmd' cmd && /usr/bin/"+inNewVenv+install+" --config-settings binary="+zoobreak, 0, "Successfully installed zoobreak-")
	x.expect("venv/bin/zoobreak version", 0, "zoobreak")
	x.expect("venv/bin/python -m pytest --help", 0, "--zoobreak-seeds")
}

func TestTheClientOfTheReference(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	const page = "docs/reference/test-frameworks.md"
	x := openTutorial(t, page, "python3 -c 'import kazoo, pytest'")
	x.copyIn(pythonPackage)
	x.copyIn("examples/tests/pytest")
	x.write("test_shown.py", "import time, pytest, zoobreak\nfrom test_registry import KazooClient, zk\n"+blocksOf(t, page, "python")[0])
	x.expect("python3 -m pytest -p zoobreak.pytest_plugin test_shown.py", 0, "5 seeds passed")
}
