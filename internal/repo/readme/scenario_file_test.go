//go:build unix

package readme

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// switchedServer fails unless the variable FIXED is set.
const switchedServer = `roles:
  - name: s
    server: true
    env: [FIXED]
    command: 'sleep 2; [ -n "$FIXED" ] || echo zoobreak: fail it is broken; echo zoobreak: reachable end; exec sleep 999'
probe: 'true'
faults: {max: 0}
`

const scenarioPytest = `import pytest

@pytest.mark.zoobreak(scenario="a.yaml", seeds=1)
def test_broken(): pass

@pytest.mark.zoobreak(scenario="a.yaml", seeds=1, env={"FIXED": 1})
def test_fixed(): pass

@pytest.mark.zoobreak(scenario="a.yaml", seeds=1, env={"FIXED": 1})
def test_body(tmp_path): pytest.fail("the body " + "ran")

@pytest.mark.zoobreak(scenario="a.yaml", clients=2)
def test_clients(): pass
`

func TestPytestTakesAScenarioFile(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, keepingPage, "python3 -c 'import pytest'")
	x.copyIn("cmd/zoobreak/packages/python")
	x.write("a.yaml", switchedServer)
	x.write("test_a.py", scenarioPytest)
	out, code := x.sh("python3 -m pytest -p zoobreak.pytest_plugin -rA test_a.py")
	require.Equal(t, 1, code, out)
	for _, want := range []string{"it is broken", "--zoobreak-plan=zoobreak-plans/test_a/test_broken/", "PASSED test_a.py::test_fixed", "the body ran", "takes no 'clients'"} {
		require.Contains(t, out, want)
	}
}

func TestScenariosShareAFolderOfPlans(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, keepingPage, "true")
	x.write("a.yaml", switchedServer)
	x.write("b.yaml", switchedServer)
	keep := func(file string) {
		out, _ := x.sh("zoobreak hunt --seeds 1..1 " + file)
		require.Regexp(t, toKeep, out)
		x.expect(toKeep.FindStringSubmatch(out)[1], 0, "kept zoobreak-plans/")
	}
	x.expect("zoobreak plans zoobreak-plans -- a.yaml", 0, "does not exist yet")
	keep("a.yaml")
	x.expect("zoobreak plans zoobreak-plans -- b.yaml", 0, "not run: 1 plan of the scenario a")
	keep("b.yaml")
	x.expect("zoobreak plans zoobreak-plans -- b.yaml", 1, "1 plan: 1 fail")
	x.expect("FIXED=1 zoobreak plans zoobreak-plans --no-neighbors -- a.yaml", 0, "1 plan: 0 fail, 0 expected, 1 fixed")
	x.expect("mv a.yaml renamed.yaml; zoobreak plans zoobreak-plans -- renamed.yaml", 64, "it is a plan of the scenario a")
}
