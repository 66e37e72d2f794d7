package main_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// enterRaces is enterLibrary with a copy of testdata/threads.
func enterRaces(t *testing.T, need string, program ...string) *libraryTest {
	l := enterLibrary(t, []string{need}, program...)
	if l != nil {
		require.NoError(t, os.CopyFS(l.dir, os.DirFS("testdata/threads")))
	}
	return l
}

func (l *libraryTest) huntRace(code int, flags ...string) string {
	r := l.zoobreak(append([]string{"hunt", "--workers=1", "--clients=1", "--finish"}, flags...)...)
	require.Equal(l, code, r.code, "%v: %s%s", l.program, r.out, r.err)
	return r.out
}

// findsRace returns the report of a race that needs slow threads, and that an argument of the program fixes. Its plan must
// shrink to so many delays.
func (l *libraryTest) findsRace(delays int) string {
	l.huntRace(0, "--seeds=1..3")
	fixed := libraryTest{l.T, l.dir, append(l.program, "careful")}
	fixed.huntRace(0, "--seeds=1..5", "--with=threads")
	report := l.huntRace(1, "--seeds=1..20", "--with=threads")
	require.Regexp(l, fmt.Sprintf(`(?s)Its plan has %d faults?: slowthread.*(\(slowthread\).*){%[1]d}`, delays), report)
	require.Contains(l, report, "deterministic, replayed 1 of 1")
	return report
}

// OTHER_JDKS lists the homes of more JDKs.
func TestSlowThreadsInJava(t *testing.T) {
	slowtest.LongOnly(t, "it hunts a race in each JDK")
	slowtest.ShortSeeds(t)
	l := enterRaces(t, "/usr/bin/javac")
	if l == nil {
		return
	}
	const compile = "/usr/bin/javac --release 8 -d classes Gate.java"
	l.shell(compile)
	for _, home := range append(filepath.SplitList(os.Getenv("OTHER_JDKS")), "/usr") {
		l.shell("rm -rf zoobreak-out")
		l.program = []string{filepath.Join(home, "bin/java"), "-cp", "classes", "Gate"}
		report := l.findsRace(1)
		require.Regexp(t, `thread main of client A waits \d+ms before it enters a monitor.*\s+at Gate.java:12 Gate.pass`, report, home)
		require.Regexp(t, `meanwhile thread .?the opener of the gate.? writes open at Gate.java:6 Gate.open`, report, home)
	}

	l.shell(`mv zoobreak-out/program-* kept; sed -i 's/^ *Gate gate = .*/&\ngate.open = false;/; 1i //' Gate.java; ` + compile)
	r := l.zoobreak("replay", "kept", "--clients=1", "--finish")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, "at Gate.java:13 Gate.pass", "the plan survives an edit")
}

// A worker remembers the points of an archived jar, and the new process that replays a finding does not. A signed jar is not archived.
func TestSlowThreadsInJars(t *testing.T) {
	slowtest.ShortSeeds(t)
	l := enterRaces(t, "/usr/bin/javac", "java", "-cp", "gate.jar", "Gate")
	if l == nil {
		return
	}
	const store = " -keystore keys -storepass example "
	for _, build := range []string{
		"javac -d classes Gate.java && jar cf gate.jar -C classes .",
		"keytool -genkeypair -keyalg EC -alias a -dname CN=a" + store + "&& jarsigner" + store + "gate.jar a",
	} {
		l.shell("rm -rf zoobreak-out; " + build)
		report := l.huntRace(1, "--seeds=1..20", "--with=threads")
		require.Regexp(t, `(?s)enters a monitor.*at Gate.java:12 Gate.pass.*deterministic, replayed 1 of 1`, report, build)
	}
}

// Event.set wakes its waiter twice, the second time by releasing its lock. It must be late at both.
func TestSlowThreadsInPython(t *testing.T) {
	slowtest.ShortSeeds(t)
	if l := enterRaces(t, "/usr/bin/python3", "python3", "reply.py"); l != nil {
		require.Regexp(t, `thread #\d+ of client A waits .*\s+at reply.py:11 work\s+meanwhile thread main is woken`, l.findsRace(2))
	}
}

func TestAThreadOfPythonIsLateWhileItPrints(t *testing.T) {
	slowtest.ShortSeeds(t)
	if l := enterRaces(t, "/usr/bin/python3", "python3", "listing.py"); l != nil {
		require.Contains(t, l.findsRace(1), "at listing.py:12")
	}
}

func TestSlowThreadsInAServer(t *testing.T) {
	const file = "{with: [threads], faults: {max: 0}, probe: 'true', roles: [{name: s, server: true, command: 'sleep 3; ./reply; exec sleep 999'}]}"
	if l := enterRaces(t, "/usr/bin/gcc"); l != nil {
		l.shell(`gcc -pthread -o reply reply.c; echo "` + file + `" >server.yaml`)
		hunt := exec.Command(binary, "hunt", "server.yaml", "--workers=1", "--seeds=1..20")
		hunt.Dir = l.dir
		r := run(t, hunt)
		require.Equal(t, 1, r.code, r.out+r.err)
		require.Regexp(t, `(?s)Its plan has 1 fault: slowthread.*\(slowthread\)`, r.out)
	}
}

func TestSlowThreadsInAnyProcess(t *testing.T) {
	slowtest.ShortSeeds(t)
	if l := enterRaces(t, "/usr/bin/gcc", "./reply"); l != nil {
		l.shell("gcc -pthread -o reply reply.c")
		require.Contains(t, l.findsRace(1), "after it signals or sends")
		require.Contains(t, l.huntRace(1, "--seeds=1..40", "--with=thorough"), "(slowthread)")
	}
}

func TestAWholePoolIsLate(t *testing.T) {
	l := enterRaces(t, "/usr/bin/javac", "java", "-cp", "classes", "example.zookeeper.util.Pool")
	if l == nil {
		return
	}
	l.shell("/usr/bin/javac -d classes Pool.java")
	report := l.huntRace(1, "--no-ensemble", "--with=threads", "--seeds=1..100", "--strict", "--shrink=0")
	require.Regexp(t, `(?s)rule background-crash.*ready without a value.*deterministic, replayed 1 of 1`, report)
	l.program = append(l.program, "careful")
	require.Regexp(t, `Threads were late at [1-9]\d* of the \d+ points`, l.huntRace(0, "--no-ensemble", "--with=threads", "--seeds=1..8"))
}

func TestAnAssertionInAThreadFailsOnlyATestOfAFramework(t *testing.T) {
	l := enterRaces(t, "/usr/bin/javac")
	if l == nil {
		return
	}
	l.shell("/usr/bin/javac -d classes Asserts.java SimulatedTest.java")
	const warning, finding = "is violated, also without faults", "rule background-crash [bug]"
	for command, want := range map[string]string{
		"example.Asserts":                warning,
		"zoobreak.SimulatedTest":         finding,
		"zoobreak.SimulatedTest check":   finding,
		"zoobreak.SimulatedTest purpose": warning,
	} {
		l.program = strings.Fields("java -cp classes " + command)
		r := l.zoobreak("run", "--no-ensemble", "--no-faults")
		require.Contains(t, r.out+r.err, want, command)
	}
	for task, want := range map[string]string{"purpose": warning, "late": finding} { // only the second needs a delay
		l.program = strings.Fields("java -cp classes zoobreak.SimulatedTest " + task)
		r := l.zoobreak("hunt", "--no-ensemble", "--with=threads", "--seeds=1..3", "--shrink=0")
		require.Contains(t, r.out+r.err, want, task)
	}
}
