//go:build linux

package main_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/zootest"
)

// Each front end reads the file "settings", makes a test for each of its lines, and leaves one line for each in "results".
// The tests are given a plan of another test, so nothing is hunted.
var frontEndFiles = map[string]string{
	"zoobreak": `#!/bin/sh
shift; "$BINARY" hunt --plan=zoobreak-plans/other/p.json "$@" | grep '"type":"result"' | tee -a results`,
	"test_a.py": `import keyword, pytest
def case(name, value):
    arguments = {name.replace("-", "_") + "_" * keyword.iskeyword(name): int(value) if value.isdigit() else value}
    return pytest.param(name, marks=pytest.mark.zoobreak(**arguments))
@pytest.mark.parametrize("name", [case(*line.split()) for line in open("settings")])
def test_a(name): pass`,
	"T.java": `public class T {
    public static void main(String[] arguments) throws Exception {
        for (String line : java.nio.file.Files.readAllLines(java.nio.file.Paths.get("settings"))) {
            String[] words = line.split(" ");
            System.setProperty("zoobreak." + words[0], words[1]);
            zoobreak.Zoobreak.hunt(T.class).run();
            System.clearProperty("zoobreak." + words[0]);
        }
    }
}`,
}

const eachSetting, asTest = `while read name value; do %s; done <settings`, "zoobreak hunt --json --plans=zoobreak-plans/t "

var frontEnds = []struct {
	name, script string
	lacks        settings.Needs
	ignores      settings.Needs // it lacks those too, but its values are for many tests
}{
	{name: "flag", lacks: settings.GoProgram, script: fmt.Sprintf(eachSetting, asTest+"--$name=$value --finish -- true")},
	{name: "variable", ignores: settings.GoProgram, script: fmt.Sprintf(eachSetting, "env ZOOBREAK_$(echo $name | tr a-z- A-Z_)=$value "+asTest+"--finish -- true")},
	{name: "file", lacks: settings.OneProgram | settings.GoProgram, script: fmt.Sprintf(eachSetting, `[ $name = with ] && value=[$value]
		printf 'roles: [{name: c, command: "true", finish: true}]\n%s: %s' $(echo $name | tr - _) $value >f.yaml; `+asTest+"-- f.yaml")},
	{name: "pytest", lacks: settings.GoProgram, script: `PYTHONPATH=$PACKAGES/python python3 -B -m pytest -p zoobreak.pytest_plugin test_a.py || [ $? = 1 ]`},
	{name: "Java", ignores: settings.GoProgram, script: `javac -d classes $PACKAGES/java/Zoobreak.java T.java && java -Dzoobreak.binary=./zoobreak -cp classes T`},
	{name: "Go", lacks: settings.RealProcesses | settings.Finishing | settings.OwnServers | settings.Probe, script: `
		ZOOBREAK_PLAN=none ZOOBREAK_VERBOSE=1 "$TESTS" -test.run=TestEverySetting |
		sed -n 's/.*Settings: \(.*\)/{"settings":\1}/p; s/.*\(goes with.*\)/{"headline":"\1","verdict":"error"}/p' >results`},
}

func TestEverySettingInEveryFrontEnd(t *testing.T) {
	if os.Getenv("ZOOBREAK_PLAN") == "none" {
		for _, row := range settings.Rows {
			t.Run(row.Name, func(t *testing.T) {
				zootest.Hunt(t, zootest.World{}, func(*zootest.Process) {}, zootest.Setting(row.Name, row.Sample()))
			})
		}
		return
	}
	slowtest.EndToEnd(t)
	if exec.Command("sh", "-c", "command -v javac && /usr/bin/python3 -c 'import pytest' && ls /usr/share/java/zookeeper.jar").Run() != nil {
		t.Skip("it needs a JDK, pytest and ZooKeeper")
	}
	for _, front := range frontEnds {
		results := resultsOfFrontEnd(t, front.script)
		require.Len(t, results, len(settings.Rows), front.name)
		for i, row := range settings.Rows {
			var got struct {
				Verdict, Headline string
				Settings          map[string]string
			}
			require.NoError(t, json.Unmarshal([]byte(results[i]), &got))
			if row.Needs&front.lacks != 0 || front.name == "file" && row.NotInFiles != "" {
				assert.Equal(t, "error", got.Verdict, "%s in %s", row.Name, front.name)
				assert.Contains(t, got.Headline, row.NotInFiles)
				continue
			}
			if row.Needs&front.ignores != 0 {
				assert.NotEqual(t, "error", got.Verdict, "%s in %s", row.Name, front.name)
				assert.NotContains(t, got.Settings, row.Name, front.name)
				continue
			}
			want, err := settings.Request{}.With(settings.Everything,
				settings.Entry{Name: row.Name, Value: row.Sample(), Source: settings.Flag}).Resolve(settings.Settings{})
			require.NoError(t, err)
			require.Len(t, want.Texts(), 1)
			for _, own := range []string{"clients", "verbose"} { // a front end or its script sets these
				if row.Name != own {
					delete(got.Settings, own)
				}
			}
			assert.Equal(t, want.Texts(), got.Settings, "%s: %s", front.name, got.Headline)
		}
	}
}

func resultsOfFrontEnd(t *testing.T, script string) []string {
	files := maps.Clone(frontEndFiles)
	for _, row := range settings.Rows {
		files["settings"] += row.Name + " " + row.Sample() + "\n"
	}
	dir, _ := programsIn(t, files)
	packages, err := filepath.Abs("packages")
	tests, err2 := os.Executable()
	require.NoError(t, errors.Join(err, err2))
	c := exec.Command("sh", "-c", "chmod +x zoobreak; PATH=$PWD:/usr/bin:$PATH; mkdir -p zoobreak-plans/other; : >zoobreak-plans/other/p.json\n"+script)
	c.Dir, c.Env = dir, slices.Concat(os.Environ(), []string{"BINARY=" + binary, "PACKAGES=" + packages, "TESTS=" + tests})
	out, err := c.CombinedOutput()
	require.NoError(t, err, "%s", out)
	results, err := os.ReadFile(filepath.Join(dir, "results"))
	require.NoError(t, err, "%s", out)
	return strings.Split(strings.TrimSpace(string(results)), "\n")
}

func TestAnUnchangedProgramIsNotFixedByOtherSettings(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"slow.sh": "echo zoobreak: always ok true; sleep 100"})
	program := []string{"--finish", "--clients=1", "--no-faults", "--", "sh", "slow.sh"}
	run := func(args ...string) result { return zoobreak(append(args, program...)...) }
	r := resultOfTest(t, run, 1, "--seeds=1", "--settings-from=option", "--set=time-limit=5s", "--settings-from=test", "--replay-command=pytest {plan}")
	require.Contains(t, r["replay"], "ZOOBREAK_TIME_LIMIT=5s pytest")

	for _, args := range [][]string{{"replay", r["dir"].(string)}, {"replay", r["plan"].(string), "--no-neighbors"}, {"plans", "zoobreak-plans/t"}} {
		again := run(args...)
		assert.Equal(t, 2, again.code, args)
		assert.Contains(t, again.out, "time-limit was 5s, and is not set now")
	}
	assert.Contains(t, run("plans", "zoobreak-plans/t", "--time-limit=5s", "--accept", r["signature"].(string)).out, "1 expected, 0 fixed")
	require.NoError(t, os.WriteFile(filepath.Join(dir, "slow.sh"), []byte("echo zoobreak: always ok true; sleep 9"), 0o666))
	assert.Contains(t, run("plans", "zoobreak-plans/t", "--time-limit=5s", "--strict").out, "1 fixed")
}

func TestWarningsOfVariablesAndFrameworksHaveKinds(t *testing.T) {
	slowtest.EndToEnd(t)
	const hunt = "ZOOBREAK_PROCESSES=1 " + asTest + "--settings-from=test --seeds=3 '--warn=test-differs=a = b' "
	results := resultsOfFrontEnd(t, hunt+"-- true;"+hunt+"--accept=test-differs -- true")
	for _, want := range []string{`"seeds":"1..3"`, "ZOOBREAK_PROCESSES is ignored", `"kind":"test-differs","subject":"a = b"`} {
		assert.Contains(t, results[0], want)
	}
	assert.NotContains(t, results[1], "a = b")
}

func TestATypingErrorFailsInEveryFrontEnd(t *testing.T) {
	slowtest.EndToEnd(t)
	if exec.Command("sh", "-c", "command -v javac && /usr/bin/python3 -c 'import pytest'").Run() != nil {
		t.Skip("it needs a JDK and pytest")
	}
	const (
		hunt   = "$BINARY hunt --no-faults --seeds=1 "
		pytest = "PYTHONPATH=$PACKAGES/python python3 -B -m pytest -p zoobreak.pytest_plugin test_b.py "
		java   = "java -Dzoobreak.binary=$BINARY -cp classes "
	)
	cases := [][2]string{
		{"ZOOBREAK_WITH=thorugh " + hunt + "-- true", "did you mean thorough?"},
		{"ZOOBREAK_WITHH=kills " + hunt + "-- true", "did you mean ZOOBREAK_WITH?"},
		{"ZOOBREAK_SEEDS=nightly $BINARY hunt -- true", "is not a range"},
		{hunt + "--withh=kills -- true", "did you mean --with?"},
		{`echo '{roles: [{name: c, command: "true"}], with: [Kils]}' >f.yaml; ` + hunt + "-- f.yaml", "did you mean kills?"},
		{"ZOOBREAK_CHECKS=alll " + pytest, "did you mean all?"},
		{pytest + "--zoobreak-strategy=dens", "did you mean dense?"},
		{java + "-Dzoobreak.no-faults=flase T", "did you mean false?"},
		{java + "-Dzoobreak.longestOutage=1s T", "did you mean longest-outage?"},
		{java + "-Dzoobreak.real=flase T", "must be true or false"},
		{`ZOOBREAK_PLAN=none ZOOBREAK_WITHOUT=expir "$TESTS" -test.run=TestEverySetting/seeds`, "did you mean expire?"},
	}
	script := `printf 'import pytest\n@pytest.mark.zoobreak\ndef test_b(): pass' >test_b.py
		javac -d classes $PACKAGES/java/Zoobreak.java T.java`
	for _, c := range cases {
		script += "\n(" + c[0] + `) >out 2>&1; printf '%s\n' "exit $?: $(tr '\n' ' ' <out)" >>exits`
	}
	results := resultsOfFrontEnd(t, script+"\nmv exits results")
	require.Len(t, results, len(cases))
	for i, c := range cases {
		assert.NotContains(t, results[i], "exit 0:", c[0])
		assert.Contains(t, results[i], c[1], c[0])
	}
}

func TestTheTableHasEveryStrategy(t *testing.T) {
	require.Equal(t, search.Names(), settings.Strategies)
}

func TestALostModeLeavesATestWithoutAVerdict(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"ok.sh": "echo zoobreak: always ok true"})
	run := func(args ...string) result {
		return zoobreak(append(args, "--warn=toolchain-limit=no thread is slow", "--seeds=1", "--no-ensemble", "--finish", "--", "sh", "ok.sh")...)
	}
	r := resultOfTest(t, run, 2)
	assert.Equal(t, "no verdict: no thread is slow", r["headline"])
	assert.Contains(t, r["report"], `"toolchain-limit"`)
	resultOfTest(t, run, 0, "--accept=toolchain-limit")
}

func TestAStormOfAStrictHuntReplaysWithoutThatSetting(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const storm = `for i in $(seq 500); do echo "ERROR connection refused" >&2; sleep 0.007; done; echo zoobreak: always ok true`
	dir, zoobreak := programsIn(t, map[string]string{"storm.sh": storm})
	run := func(args ...string) result {
		return zoobreak(append(args, "--clients=1", "--no-faults", "--finish", "--", "sh", "storm.sh")...)
	}
	r := run("hunt", "--seeds=1", "--shrink=0", "--strict=2")
	require.Equal(t, 1, r.code, r.out+r.err)
	assert.Equal(t, 1, run("replay", onlyFinding(t, dir)).code)
	assert.Equal(t, 1, run("replay", onlyFinding(t, dir), "--strict=0").code)
}

func TestAVariableDoesNotTurnOffAnExistingTest(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const hunt, program = "ZOOBREAK_SEEDS=0 $BINARY hunt --json --plans=t ", ` --finish -- true | grep '"type":"result"' >>results;`
	results := resultsOfFrontEnd(t, hunt+"--no-ensemble"+program+hunt+"--no-ensemble --seeds=0"+program+hunt+program)
	assert.Contains(t, results[0], `"verdict":"pass"`)
	assert.Contains(t, results[1], `"verdict":"skipped"`)
	assert.Contains(t, results[2], `"verdict":"skipped"`)
}
