//go:build unix

package readme

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const optionsConftest = `pytest_plugins = ["zoobreak.pytest_plugin"]

def pytest_addoption(parser):
    parser.addoption("--runslow", action="store_true")
    parser.addoption("--timeout", type=int)
    group = parser.getgroup("mine")
    group.addoption("--mode")
    group.addoption("--data")
    group.addoption("--range", nargs=2, type=int)
    group.addoption("--shard", action="store_true")

def pytest_collection_modifyitems(config, items):
    if config.getoption("--shard") and len(items) == 1:
        items.clear()
`

const optionsTest = `import pytest

@pytest.mark.zoobreak(seeds=1, shrink=0)
def test_options(request):
    names = "runslow timeout mode data range junitprefix file_or_dir".split()
    pytest.fail("got " + " ".join(str(request.config.getoption(name)) for name in names))

def test_other():
    pass
`

func TestPytestPassesOptionsOn(t *testing.T) {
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
			x := openTutorial(t, keepingPage, python+" -c 'import pytest'")
			x.copyIn("cmd/zoobreak/packages/python")
			x.write("conftest.py", optionsConftest)
			x.write("test_a.py", optionsTest)
			out, code := x.sh("PYTEST_ADDOPTS=--mode=fast " + python +
				" -m pytest -q --runslow test_a.py --data test_a.py --range -1 2 --junitprefix mine --timeout 7 --shard")
			require.Equal(t, 1, code, out)
			require.Contains(t, out, "got True 7 fast test_a.py [-1, 2] None ['test_a.py::test_options']")
			require.Contains(t, out, "1 failed, 1 passed")
		})
	}
}
