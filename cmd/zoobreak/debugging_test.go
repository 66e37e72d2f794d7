package main_test

import (
	"bufio"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"html"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// logsAndFails writes a log, a link and a long line, and fails after three seconds.
const logsAndFails = `echo "zoobreak: reachable start"
mkdir -p /var/log/app; echo first > "/var/log/app/my (1).txt"; printf '\0\1' > /simdisk/wal.log
ln -s "$PWD/victim" /simdisk/link; ln -s "$PWD" /simdisk/dir.log
printf '%05000d\n' 7
sleep 3
echo second >> "/var/log/app/my (1).txt"
echo "zoobreak: fail broken"
sleep 1000`

func TestARunWithoutFaultsShowsOutputAsItComes(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"w.sh": `sleep 2; echo "hello $ZOOBREAK_INSTANCE"; printf 'a\033]0;b\n' >&2; while [ "$1" ]; do :; done`})
	r := zoobreak("run", "--no-faults", "--clients", "2", "--", "sh", "w.sh")
	assert.Regexp(t, `(?m)^  2\.5\d+s  client B  hello 2$`, r.out, r.err)
	assert.Equal(t, 1, strings.Count(r.out, "hello 1"))
	assert.NotContains(t, r.out, "\x1b")
	assert.NotContains(t, r.out, "  fault  ")
	assert.Contains(t, zoobreak("run", "--output", "--json", "--", "sh", "w.sh").out, `"process":"client C","text":"hello 3"}`)

	endless := exec.Command(binary, "run", "--no-faults", "--clients", "1", "--", "sh", "w.sh", "spin")
	endless.Dir = dir
	lines := startAndScan(t, endless)
	for lines.Scan() && !strings.Contains(lines.Text(), "hello") {
	}
	assert.Contains(t, lines.Text(), "hello 1", "it comes while the program spins")
}

// startAndScan starts a command, which is killed when the test ends.
func startAndScan(t *testing.T, c *exec.Cmd) *bufio.Scanner {
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	t.Cleanup(func() {
		c.Process.Kill()
		c.Wait()
	})
	return bufio.NewScanner(out)
}

func TestAFindingHasTheWholeOutputAndTheLogs(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"w.sh": logsAndFails, "victim": "mine"})
	r := zoobreak("hunt", "--clients", "1", "--shrink", "0", "--", "sh", "w.sh")
	require.Equal(t, 1, r.code, r.out+r.err)
	finding := onlyFinding(t, dir)
	output := contentOf(t, finding, "output/client-A.log")
	assert.Contains(t, output, fmt.Sprintf("s  %05000d\n", 7))
	assert.Regexp(t, `(?m)^  3\.5\d+s  zoobreak: fail broken$`, output)
	assert.Equal(t, "first\nsecond\n", contentOf(t, finding, "output/client-A/var/log/app/my (1).txt"))
	assert.NoDirExists(t, filepath.Join(finding, "output/client-A/simdisk"), "it has no log of text")
	assert.Contains(t, contentOf(t, finding, "report.html"), `href="output/client-A/var/log/app/my%20%281%29.txt"`)
	assert.Contains(t, contentOf(t, finding, "report.html"), `<a href="output/client-A.log">`)
	assert.DirExists(t, filepath.Join(dir, printed(t, `Whole output:  (.*)`, r.out)))

	r = zoobreak("replay", finding, "--at", "2s", "--out", "o", "--json", "--", "sh", "w.sh")
	require.Zero(t, r.code, r.out+r.err)
	host := filepath.Join(dir, printed(t, `"dir":"(.*?)"`, r.out), "client-A")
	assert.Equal(t, "first\n", contentOf(t, host, "files/var/log/app/my (1).txt"))
	assert.Equal(t, "\x00\x01", contentOf(t, host, "files/simdisk/wal.log"))
	assert.Contains(t, contentOf(t, host, "changes.txt"), "/simdisk/link: link to "+dir+"/victim, not copied")
	assert.NoFileExists(t, filepath.Join(host, "files/simdisk/link"))
	assert.Regexp(t, `process \d+: sleep 3\n  thread \d+, in clock_nanosleep`, contentOf(t, host, "stacks.txt"))
	assert.NotContains(t, contentOf(t, host, "output.log"), "broken")

	for at, says := range map[string]string{"999": "the timeline has the steps 1 to", "1h": "the run ends at", "soon": "neither a time"} {
		r = zoobreak("replay", finding, "--at", at, "--", "sh", "w.sh")
		assert.Equal(t, 64, r.code)
		assert.Contains(t, r.err, says)
	}
	step := printed(t, `(\d+)\. +3\.5.*broken`, contentOf(t, finding, "report.txt"))
	assert.Contains(t, zoobreak("replay", finding, "--at", step, "--", "sh", "w.sh").out, "stopped before 3.5")
}

func TestAStoppedReplayHasStacksAndWaitsForADebugger(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const program = `import threading, time
def idle(): time.sleep(99)
def early(): time.sleep(1.001)
threading.Thread(target=idle).start()
early()
time.sleep(99)
`
	dir, zoobreak := programsIn(t, map[string]string{"w.py": program})
	zoobreak("run", "--no-faults", "--clients", "1", "--out", "o", "--", "python3", "w.py")
	replay := exec.Command(binary, "replay", "o/program-seed-1", "--at", "1.5s", "--wait", "--json", "--", "python3", "w.py")
	replay.Dir, replay.Env = dir, slowtest.Env(t, "PATH=/usr/bin:/bin")
	lines := startAndScan(t, replay)
	require.True(t, lines.Scan())
	stacks := contentOf(t, dir, printed(t, `"dir":"(.*?)"`, lines.Text()), "client-A/stacks.txt")
	assert.Contains(t, stacks, "line 2 in idle")
	assert.Contains(t, stacks, "line 3 in early")

	pid := printed(t, `"pid":(\d+)`, lines.Text())
	if _, err := exec.LookPath("gdb"); err == nil {
		gdb := run(t, exec.Command("timeout", "60", "gdb", "-nx", "-batch", "-readnever", "-p", pid, "-ex", "thread apply all bt 1"))
		assert.Len(t, regexp.MustCompile(`#0 .*clock_nanosleep`).FindAllString(gdb.out, -1), 2, gdb.out+gdb.err)
	}
	assert.Eventually(t, func() bool { return strings.Contains(contentOf(t, "/proc", pid, "status"), "T (stopped)") }, 10*time.Second, 10*time.Millisecond)
	require.NoError(t, replay.Process.Signal(os.Interrupt))
	require.NoError(t, replay.Wait())
	assert.NoDirExists(t, "/proc/"+pid)
}

// commandsOf returns the commands in each format of a finding's report.
func commandsOf(t *testing.T, finding, terminal, junit string) map[string][]string {
	all := func(pattern, text string) (found []string) {
		for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
			found = append(found, m[1])
		}
		return found
	}
	var suites struct {
		Failures []string `xml:"testsuite>testcase>failure"`
	}
	require.NoError(t, xml.Unmarshal([]byte(junit), &suites))
	const inText = `(?m)^  To [a-z ]+: +(.*)`
	page := all(`<code (?:id="command"|class="typed")>(.*?)</code>`, withoutSpans(contentOf(t, finding, "report.html")))
	for i := range page {
		page[i] = html.UnescapeString(page[i])
	}
	return map[string][]string{
		"terminal": all(inText, terminal), "junit": all(inText, suites.Failures[0]), "text": all(inText, contentOf(t, finding, "report.txt")),
		"markdown": all("```sh\n(.*)", contentOf(t, finding, "report.md")), "page": page,
	}
}

func TestEveryCommandOfAProgramsReportWorks(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const script = `echo "zoobreak: reachable start"; sleep 1; echo "zoobreak: fail $WHY"; sleep 1000`
	for kind, args := range map[string][]string{
		"program": {"--clients", "1", "--env", "WHY=it's broken", "--", "sh", "my w.sh"},
		"file":    {"my s.yaml"},
	} {
		dir, zoobreak := programsIn(t, map[string]string{"my w.sh": script, "my s.yaml": `{roles: [{name: c, command: [sh, my w.sh], env: {WHY: broken}}]}`})
		hunt := zoobreak(append([]string{"hunt", "-v", "--seeds", "1..1", "--shrink", "3", "--junit", "j.xml"}, args...)...)
		require.Equal(t, 1, hunt.code, hunt.out+hunt.err)
		formats := commandsOf(t, onlyFinding(t, dir), hunt.out, contentOf(t, dir, "j.xml"))
		require.Len(t, formats["page"], 4, kind)
		for format, commands := range formats {
			shared := min(len(commands), 3) // report.md has only the first
			require.Positive(t, shared, format)
			assert.Equal(t, formats["page"][:shared], commands[:shared], format)
			assert.NotContains(t, strings.Join(commands, "\n"), "export", format)
		}
		for i, says := range []string{"\nreproduced:", "stopped before 1.5", "1 plan: 1 fail", "report:  "} {
			r := paste(t, dir, formats["page"][i])
			assert.Contains(t, r.out, says, formats["page"][i]+"\n"+r.err)
		}
		assert.Contains(t, zoobreak("export", onlyFinding(t, dir), "x").err, "plans zoobreak-plans --add")
	}
}

func TestAFolderOfPlansIsARegressionTest(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const plan = `{"version": 1, "scenario": "program", "seed": "1", "noise": 1, "servers": 3, "clients": 1, "duration": "25s", "session_timeout": "4s",
"follow_sessions": true, "engine": 6, "ops": [], "faults": [{"kind": "cut", "who": "client 1", "at": "2s", "for": "7s"}]}`
	const neverFires = `{"repro": 1, "rule": "process-crash", "signature": "process-crash: exit code 1", "engine": 6, "fired": ["at 0s on release 1 reset client 1"], "plan":
{"version": 1, "scenario": "program", "seed": "1", "noise": 1, "servers": 3, "clients": 2, "duration": "2s", "session_timeout": "4s", "engine": 6, "ops": [],
"faults": [{"kind": "reset", "who": "client 1", "at": "0s", "on": "release", "nth": 1}]}}`
	fixed := strings.Replace(pinger, `raise RuntimeError("expired")`, `session, password = 0, bytes(16)`, 1)
	dir, zoobreak := programsIn(t, map[string]string{"bug.py": pinger, "fixed.py": fixed, "cut.json": plan, "idle.json": neverFires})
	type line struct {
		State, Report      string
		Drifted, Refreshed bool
	}
	plans := func(code int, program, timeout string, flags ...string) (all []line) {
		r := zoobreak(append(append([]string{"plans", "t/plans", "--json", "--junit", "j.xml"}, flags...), "--", "python3", "-S", program, timeout)...)
		require.Equal(t, code, r.code, r.out+r.err)
		for text := range strings.Lines(r.out) {
			all = append(all, line{})
			require.NoError(t, json.Unmarshal([]byte(text), &all[len(all)-1]))
		}
		return all
	}
	require.Equal(t, 1, zoobreak("replay", "cut.json", "--out", "zoobreak-out", "--", "python3", "-S", "bug.py", "4").code)
	failed := plans(1, "bug.py", "4", "--add", onlyFinding(t, dir))
	require.Len(t, failed, 1)
	assert.False(t, failed[0].Drifted)
	assert.Contains(t, paste(t, dir, printed(t, toReproduce, failed[0].Report), "PATH="+filepath.Dir(binary)+":/usr/bin").out, "\nreproduced:")
	assert.Contains(t, contentOf(t, dir, "j.xml"), "<failure")
	assert.Equal(t, []line{{State: "fixed"}}, plans(0, "fixed.py", "4"))

	assert.True(t, plans(1, "bug.py", "20", "--refresh")[0].Refreshed, "the session outlasts the fault, and the bug is still there")
	assert.False(t, plans(1, "bug.py", "20")[0].Drifted)

	assert.Contains(t, plans(2, "fixed.py", "4", "--add", "idle.json", "--no-neighbors"), line{State: "drifted"})
	assert.Contains(t, contentOf(t, dir, "j.xml"), `<error message="drifted: `)
	assert.Contains(t, zoobreak("plans", "t/plans").err, `give that, or its scenario file, after "--"`)

	require.NoError(t, os.Mkdir(filepath.Join(dir, "bad"), 0o777))
	write(t, filepath.Join(dir, "bad/torn.json"), "{")
	assert.Equal(t, 64, zoobreak("plans", "bad", "--", "true").code)
	assert.Equal(t, 64, zoobreak("plans", "missing", "--", "true").code)
}

func TestOwnOutputChangesNoRun(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"w.sh": `echo "zoobreak: reachable start"; ls -lRA --full-time; stat -c '%s %h %y %z' .; echo "zoobreak: fail broken"`})
	require.NoError(t, os.Mkdir(filepath.Join(dir, "reports"), 0o777))
	with := func(args ...string) result { return zoobreak(append(args, "--clients", "1", "--", "sh", "w.sh")...) }
	look := func() string { return with("run", "--no-faults").out }
	before := look()
	require.Contains(t, before, "w.sh")

	hunt := with("hunt", "--seeds", "1..1", "--shrink", "0", "--out", "build/found", "--junit", "reports/junit.xml", "--result", "shard1")
	require.Equal(t, 1, hunt.code, hunt.out+hunt.err)
	with("plans", "tests/plans", "--add", matches(t, filepath.Join(dir, "build/found"), "program-*")[0], "--junit", "plans.xml")
	require.DirExists(t, filepath.Join(dir, "tests/plans"))
	assert.Equal(t, before, look())

	write(t, filepath.Join(dir, "tests/test_mine.py"), "")
	write(t, filepath.Join(dir, "mine.xml"), `<?xml version="1.0"?><testsuites/>`)
	after := look()
	assert.Contains(t, after, "test_mine.py")
	assert.Contains(t, after, "mine.xml")
}
