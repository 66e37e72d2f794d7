package main_test

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// innerTest declares its failure after SIGTERM, and exits with 0, if the file broken is not empty.
const innerTest = `trap '[ -s broken ] && echo "zoobreak: test-failed t AssertionError 1%20is%20not%202 a.T.t T.java 7"; exit 0' TERM
while :; do echo "zoobreak: acquired"; echo "zoobreak: read db"; read n; echo "zoobreak: released"; sleep 1; done`

// resultOfTest runs hunt --plans, and returns its last line.
func resultOfTest(t *testing.T, zoobreak func(args ...string) result, code int, args ...string) object {
	t.Helper()
	r := zoobreak(append([]string{"hunt", "--json", "--plans", "zoobreak-plans/t", "--shrink", "0", "--workers", "1"}, args...)...)
	require.Equal(t, code, r.code, r.out+r.err)
	lines := r.lines(t)
	require.Equal(t, "result", lines[len(lines)-1]["type"])
	return lines[len(lines)-1]
}

func TestAFrameworksVerbosePassLeavesThePageOfItsHunt(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"test.sh": innerTest})
	r := resultOfTest(t, zoobreak, 0, "--seeds", "2", "--verbose", "--out", "reports", "--clients", "1", "--env", "SECRET", "--", "sh", "test.sh")
	require.Contains(t, r["report"], "Report: reports/index.html\n")
	require.Contains(t, contents(t, dir, "reports", "index.html"), r["headline"])
}

func TestAFrameworksTestFromFailureToRegressionTest(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"test.sh": innerTest, "broken": "yes"})
	test := func(code int, flags ...string) object {
		t.Helper()
		return resultOfTest(t, zoobreak, code, slices.Concat([]string{"--seeds", "2"}, flags, []string{"--clients", "1", "--env", "SECRET", "--", "sh", "test.sh"})...)
	}
	require.Equal(t, "skipped", test(0, "--seeds", "0")["verdict"])

	r := test(1, "--replay-command", "mvn test -Dplan={plan}", "--test-name=T.t", "--framework=junit", "--paths-from=..")
	plan := r["plan"].(string)
	require.Contains(t, r["headline"], "AssertionError: 1 is not 2")
	require.Equal(t, []object{{"function": "a.T.t", "file": "T.java", "line": 7.0}}, r.list(t, "frames"))
	require.Contains(t, r["report"], "mvn test -Dplan="+plan+"\n")
	require.NotContains(t, r["report"], "test.sh")
	require.Contains(t, r["report"], " "+filepath.Join(filepath.Base(dir), r["dir"].(string), "report.html\n"))
	require.Zero(t, zoobreak("report", r["dir"].(string)).code)
	page, err := os.ReadFile(filepath.Join(dir, r["dir"].(string), "report.html"))
	require.NoError(t, err)
	require.Regexp(t, `(?s)<title>T\.t: .*mvn test -Dplan=`, string(page))
	require.NotContains(t, string(page), "To keep")
	record, err := os.ReadFile(filepath.Join(dir, r["dir"].(string), "finding.json"))
	require.NoError(t, err)
	require.Contains(t, string(record), `"arguments"`)
	saved, err := os.ReadFile(filepath.Join(dir, plan))
	require.NoError(t, err)
	require.NotContains(t, string(saved), "the-secret-value")

	r = test(1)
	require.Equal(t, []any{plan, 1.0, 0.0}, []any{r["plan"], r["plans"], r["runs"]}, "the saved plan comes first, and ends the test")
	require.Equal(t, "fail", test(1, "--plan", plan)["verdict"])
	require.Equal(t, "skipped", resultOfTest(t, func(args ...string) result {
		args[3] = "zoobreak-plans/other"
		return zoobreak(args...)
	}, 0, "--plan", plan, "--", "sh", "test.sh")["verdict"])
	require.Contains(t, test(0, "--accept", "process-crash")["report"], "Accepted: process-crash, violated in")
	require.Contains(t, test(0, "--expect", "process-crash")["headline"], "the expected finding shows")

	require.NoError(t, os.WriteFile(filepath.Join(dir, "broken"), nil, 0o666))
	r = test(0, "--accept", "proces-crash")
	require.Contains(t, r["headline"], "1 saved plan and 2 seeds")
	require.Contains(t, r["report"], "acquisitions")
	require.Contains(t, fmt.Sprint(r["typed_warnings"]), "group:weakens-the-test kind:acceptance-unused")
	require.Contains(t, fmt.Sprint(r["warnings"]), `"proces-crash" is accepted, and no finding matches it; correct or remove it, or it will hide a future failure`)
	require.Contains(t, test(1, "--expect", "process-crash")["headline"], "did not show in 2 ")
	r = test(0, "--no-faults")
	require.Contains(t, r["report"], "Not tested: any fault.")
	require.Equal(t, 0.0, r["plans"])

	require.Equal(t, "error", test(64, "--with", "earthquakes")["verdict"])
	r = resultOfTest(t, zoobreak, 2, "--seeds", "1", "--no-faults", "--framework=junit", "--", "sleep", "99")
	require.Contains(t, r["report"], "nothing that the program did was checked. Use the servers at me.connectString()")
	require.NoError(t, os.WriteFile(filepath.Join(dir, plan), []byte("{"), 0o666))
	require.Contains(t, test(64)["headline"], "is unreadable")
}

// countingServer reports a node that counts up to 3.
const countingServer = `name: counter
roles: [{name: s, server: true, command: 'for i in 1 2 3; do echo zoobreak: node /n $i; sleep 1; done; exec sleep 999'}]
probe: 'true'
faults: {max: 0}
`

// limitChecker has an invariant that fails if the node has the value of its argument.
const limitChecker = `echo started >>starts; printf 'zoobreak-checker 1\nalways small\nready\n' >&4
while read -r call <&3; do
	echo node now /n >&4; read -r _ exists n rest <&3
	[ "$n" = 2 ] && [ "$1" = dies ] && exit 9
	if [ "$n" = "$1" ]; then echo fail too%20big small checks.sh 5; else echo ok; fi >&4
done`

func TestAPlanHasNoVerdictWithoutItsChecker(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{
		"checks.sh": limitChecker, "plain.yaml": countingServer, "checked.yaml": countingServer + "checker: sh checks.sh 3\n",
	})
	r := resultOfTest(t, zoobreak, 1, "--seeds", "1", "--", "checked.yaml")
	require.Equal(t, "always: small", r["signature"])
	require.Equal(t, "checks.sh", r.list(t, "frames")[0]["file"])
	plan := r["plan"].(string)

	require.NoError(t, os.Remove(filepath.Join(dir, "starts")))
	require.Equal(t, 64, zoobreak("replay", r["dir"].(string)).code)
	without := zoobreak("replay", plan, "--", "plain.yaml")
	require.Equal(t, 2, without.code, without.out+without.err)
	require.Contains(t, without.out, `no verdict: the plan was saved with properties that no checker has now: "small"`)
	require.NotContains(t, without.out, "not reproduced")
	require.Equal(t, "undecided", resultOfTest(t, zoobreak, 2, "--plan", plan, "--", "plain.yaml")["verdict"])
	require.NoFileExists(t, filepath.Join(dir, "starts"), "nothing that is stored starts a checker")

	with := func(argument string) result {
		return zoobreak("replay", plan, "--no-neighbors", "--checker=sh", "--checker=checks.sh", "--checker="+argument, "--", "plain.yaml")
	}
	require.Contains(t, with("3").out, "\nreproduced:")
	require.Equal(t, 0, with("4").code)
	dies := with("dies")
	require.Equal(t, 64, dies.code)
	require.Contains(t, dies.err, `the checker of properties ends with exit status 9 while it checks "small"`)
	require.Contains(t, zoobreak("hunt", "--checker=sh", "servers").err, "--checker goes with a program")
}

func TestAMistakeInAPropertyIsReportedAlsoIfAFindingIsExpected(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	checker := func(result string) string {
		return `printf 'zoobreak-checker 1\nalways p\nready\n' >&4; top=0
while read -r call <&3; do echo node now /n >&4; read -r _ exists n rest <&3; ` + result + ` >&4; done`
	}
	dir, zoobreak := programsIn(t, map[string]string{
		"plain.yaml": countingServer, "throws.sh": checker("echo error KeyError"),
		"remembers.sh": checker(`if [ "$n" -lt $top ]; then echo fail fell; else top=$n; echo ok; fi`),
	})
	test := func(code int, file string) object {
		return resultOfTest(t, zoobreak, code, "--seeds=3", "--expect=p", "--checker=sh", "--checker="+file, "--", "plain.yaml")
	}
	require.Contains(t, test(64, "remembers.sh")["headline"], `the property "p" keeps state`)
	require.NoDirExists(t, filepath.Join(dir, "zoobreak-plans"))
	for range 2 { // the second time, the saved plan shows it
		require.Equal(t, "property-panic: p", test(1, "throws.sh")["signature"])
	}
}

func TestATestWhoseClientsShareAFileOrAServer(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const holds = `echo zoobreak: always ok true; exec sleep 999`
	_, zoobreak := programsIn(t, map[string]string{
		"db.yaml":   "roles: [{name: db, server: true, command: sleep 999}]\nprobe: 'true'",
		"both.yaml": "roles: [{name: db, server: true, command: sleep 999}, {name: c, command: sleep 999}]",
	})
	test := func(code int, script string, flags ...string) object {
		return resultOfTest(t, zoobreak, code, slices.Concat([]string{"--seeds=1", "--no-faults", "--clients=2"}, flags, []string{"--", "sh", "-c", script})...)
	}
	require.Contains(t, fmt.Sprint(test(0, "echo 1 >stock.db; "+holds)["warnings"]), `own copies of "stock.db"`)
	private := "echo 1 | tee a.log /tmp/a.db /simdisk/a.db $ZOOBREAK_INSTANCE.db; "
	require.NotContains(t, fmt.Sprint(test(0, private+holds)["warnings"]), "own copies")

	test(0, `getent hosts db && [ -n "$ZOOKEEPER" ] || exit 1; `+holds, "--servers=db.yaml")
	require.Contains(t, test(64, holds, "--servers=both.yaml")["headline"], "both.yaml: it must have servers, and neither clients")
}

func TestAFrameworksTestEndsWithItsLifeline(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, _ := programsIn(t, map[string]string{"test.sh": innerTest})
	c := exec.Command(binary, "hunt", "--json", "--lifeline", "--plans", "p", "--for", "2m", "--workers", "1", "--clients", "1", "--", "sh", "test.sh")
	c.Dir = dir
	lifeline, err := c.StdinPipe()
	require.NoError(t, err)
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	lines := bufio.NewScanner(out)
	require.True(t, lines.Scan())
	require.Contains(t, lines.Text(), `"type":"progress"`)
	require.NoError(t, lifeline.Close())
	for lines.Scan() {
		require.NotContains(t, lines.Text(), `"type":"result"`)
	}
	require.EqualError(t, c.Wait(), "exit status 2")
}
