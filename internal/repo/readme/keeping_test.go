//go:build unix

package readme

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const keepingPage = "docs/keeping-a-test.md"

var (
	theFix = regexp.MustCompile(`(?m)^.*(#|//) the fix: .*\n`)
	toKeep = regexp.MustCompile(`(?m)To keep: +(\S*zoobreak plans \S+ --add \S+)`)

	toReproduce = regexp.MustCompile(`To reproduce: +(.*)`)
)

// copyIn copies the files of a directory of the repository.
func (x *tutorial) copyIn(dir string) {
	from, err := filepath.Abs(filepath.Join(root, dir))
	require.NoError(x.t, err)
	x.expect("cp -R '"+from+"'/* .", 0, "")
}

// keepsTheTest takes an example from its bug to a finding, a kept plan, and a test that only the fix passes.
// Hunt runs seeds, and plans runs the kept plans and as few seeds as it can.
func (x *tutorial) keepsTheTest(example, file, hunt, plans, failure, folder string) {
	x.copyIn(example)
	fixed := document(x.t, example+"/"+file)
	require.Regexp(x.t, theFix, fixed)
	x.write(file, theFix.ReplaceAllString(fixed, ""))
	out, code := x.sh(hunt)
	require.Equal(x.t, 1, code, out)
	require.Contains(x.t, out, failure)
	require.Contains(x.t, out, "fault begins: ")
	if keep := toKeep.FindStringSubmatch(out); keep != nil { // otherwise the test has kept the plan itself
		x.expect(keep[1], 0, "kept "+folder+"/")
	}
	x.expect("ls "+folder, 0, ".json")

	out, code = x.sh(plans)
	require.Equal(x.t, 1, code, out)
	require.Contains(x.t, out, failure)

	x.write(file, fixed)
	x.expect(plans, 0, "")
}

// shown returns a command or a block of code, after it has checked that the page shows it.
func shown(t *testing.T, text string) string {
	require.Contains(t, document(t, keepingPage), text+"\n")
	return text
}

const inVenv = ". venv/bin/activate && "

func withWheel(t *testing.T) *tutorial {
	x := openTutorial(t, keepingPage, hasWheelTools+" && python3 -c 'import kazoo, pytest'")
	x.install("wheel", "pip", inNewVenv)
	// The environment has the system's pytest, and so lacks the script that pip would have written.
	x.write("venv/bin/pytest", "#!"+x.dir+"/venv/bin/python\nimport pytest\nraise SystemExit(pytest.console_main())\n")
	x.expect("chmod +x venv/bin/pytest", 0, "")
	return x
}

func TestKeepingATestWithoutAFramework(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, keepingPage, "python3 --version")
	x.write("worker.py", `print("zoobreak: fail it is broken")`)
	test := shown(t, "    zoobreak hunt --plans zoobreak-plans -- python3 worker.py")
	x.expect(test, 1, "kept in zoobreak-plans")
	x.expect(test, 1, "zoobreak-out/plans/")
}

func TestKeepingATestWithPytest(t *testing.T) {
	slowtest.LongOnly(t, "it installs the wheel, and hunts several times")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	x := withWheel(t)
	example := document(t, "examples/tests/pytest/test_registry.py")
	shown(t, example[strings.Index(example, "@pytest.mark"):]+"```")
	pytest := inVenv + shown(t, "    pytest")
	x.keepsTheTest("examples/tests/pytest", "registry.py", pytest, pytest,
		"AssertionError: assert [] == ['a']", "zoobreak-plans/test_registry/test_stays_registered")

	x.write("test_registry.py", example+blocksOf(t, keepingPage, "python")[1])
	cover := inVenv + "pytest -k announces --zoobreak-cover --zoobreak-no-faults"
	out, _ := x.sh(cover + " --zoobreak-seeds=1")
	requireShown(t, "never reached  function  branch\ntest_registry.py:[...]  test_announces  except NodeExistsError", out)
	require.Regexp(t, `calls? of which \d+ succeeded`, out)
	t.Run("kills", func(t *testing.T) {
		slowtest.LongOnly(t, "it runs ten seeds twice")
		out, _ := x.sh(strings.Replace(cover, "no-faults", "with=kills", 1))
		require.Contains(t, out, "  1 of 1")
	})
}

func TestKeepingATestWithNode(t *testing.T) {
	slowtest.LongOnly(t, "it hunts a server and its workload")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, keepingPage, "node --version")
	node := shown(t, "    node --test")
	x.keepsTheTest("examples/tests/node", "store.js", node, "ZOOBREAK_SEEDS=1..1 "+node, "SET-lost", "zoobreak-plans")
}

// The project in testdata has a test for each way in which pytest can be used, and is run from below its root.
func TestThePytestPlugin(t *testing.T) {
	slowtest.LongOnly(t, "it hunts a dozen tests")
	t.Parallel()
	if !netns.Enter(t) {
		return
	}
	x := withWheel(t)
	x.copyIn("internal/repo/readme/testdata/plugin")
	require.NoError(t, os.MkdirAll(filepath.Join(x.dir, "tests/zoobreak-plans/test_uses/test_bad_plan"), 0o777))
	x.write("tests/zoobreak-plans/test_uses/test_bad_plan/plan.json", "{")
	out, code := x.sh("cd tests && PASSED_ON=yes ../venv/bin/python -m pytest --flavor plain -rA -m 'slow or not slow' .")
	require.Equal(t, 1, code, out)
	for _, want := range []string{
		"PASSED test_uses.py::TestClass::test_inherits[a b::c/d]", "PASSED test_uses.py::Case::test_unittest",
		"PASSED test_uses.py::test_until_sigterm", "PASSED test_uses.py::test_unmarked_fixture_is_not_shared",
		"XFAIL test_uses.py::test_expected_to_fail", "test_short ends within 2 s", "no verdict: ",
		"the test was skipped under zoobreak", "the marker zoobreak has no argument 'seed'", "plan.json is unreadable",
		`--with: `, "2 failed, 5 passed, 1 skipped, 1 xfailed, 3 errors",
	} {
		require.Contains(t, out, want)
	}
}

// Both helpers must print what zoobreak accepts, and the same lines.
func TestTheHelpersOfPythonAndJava(t *testing.T) {
	slowtest.EndToEnd(t)
	parallelWithShortSeedsInCI(t)
	if !netns.Enter(t) {
		return
	}
	x := openTutorial(t, keepingPage, "python3 --version && which javac")
	x.copyIn("cmd/zoobreak/packages/python")
	x.copyIn("cmd/zoobreak/packages/java")
	x.copyIn("internal/repo/readme/testdata/helpers")
	x.expect("javac -J-XX:TieredStopAtLevel=1 --release 11 -encoding UTF-8 -Xlint:all -Werror -d classes *.java", 0, "")
	x.expect("python3 everything.py <input.txt | diff output.txt -", 0, "")
	x.expect("java -cp classes Everything <input.txt | diff output.txt -", 0, "")
	// Only a scenario with jobs accepts the declaration "done".
	x.write("servers.yaml", "roles: [{name: s, server: true, command: 'grep ^zoobreak: output.txt; sleep 999'}]\n"+
		"workload: {kind: jobs, commands: {submit: 'true'}}\n")
	out, _ := x.sh("zoobreak run --json --seed 1 servers.yaml")
	require.Contains(t, out, `"name":"a \"quoted\" name"`)
	require.NotContains(t, out, "bad-declaration")
}
