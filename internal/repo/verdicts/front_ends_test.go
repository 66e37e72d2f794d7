//go:build linux && (amd64 || arm64)

package verdicts

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var (
	binaries  = flag.String("binaries", "", "keep the Go puppets in this `directory`, and use those that are there")
	libraries = flag.String("libraries", "../../../cmd/zoobreak/packages", "the `directory` of the libraries for Python and Java")
)

// frontEnd is a way to run tests, and what its puppet can do. A value that is listed twice is drawn twice as often.
type frontEnd struct {
	works            []Work
	endings          []Ending
	kinds            []Kind
	faults           []string
	clients, servers []int
	onlyRoutine      bool
	asProcesses      bool // its Go puppets ask for a process each
	isPlainGo        bool // its Go puppets may get one unasked
	hasExitCodes     bool // that tell a finding from no verdict
	// prepare puts the puppet into a project, and returns the command that hunts each of the programs.
	prepare func(t *testing.T, project string, programs []program) func(program) []string
}

var (
	tierAFaults = []string{"thorough", "thorough", "data-loss", "moves"}
	allFaults   = append([]string{"pauses", "kills", "clocks", "slowness", "threads"}, tierAFaults...)
)

func inGo(tier string, faults []string) *frontEnd {
	return &frontEnd{
		works:   []Work{Register, Register, Relay, Lock, Cache},
		endings: []Ending{Early, Closes, Closes, LeavesOpen, Lingers},
		kinds:   []Kind{Assertion, Assertion, Crash, Mistake, Hang, Invariant, Condition, TwoHolders},
		faults:  faults, clients: []int{1, 2, 2, mostClients}, servers: []int{1, 3, 3, 3, 3, 5},
		isPlainGo: tier == "A",
		prepare: func(t *testing.T, _ string, _ []program) func(program) []string {
			tool := "go"
			if tier == "B" {
				tool = zoobreak
			}
			puppet := build(t, "puppet-"+tier, "./testdata/go", tool, "test", "-c")
			return func(program) []string { return []string{puppet, "-test.v"} }
		},
	}
}

// goAsProcesses is the puppet in Go with the setting processes. TwoHolders needs memory that all puppets share.
func goAsProcesses() *frontEnd {
	f := inGo("A", allFaults)
	f.kinds = slices.DeleteFunc(f.kinds, func(k Kind) bool { return k == TwoHolders })
	f.asProcesses = true
	prepare := f.prepare
	f.prepare = func(t *testing.T, project string, programs []program) func(program) []string {
		realproc.Need(t)
		return prepare(t, project, programs)
	}
	return f
}

func withProcesses(prepare func(*testing.T, string, []program) func(program) []string, moreEndings ...Ending) *frontEnd {
	return &frontEnd{
		works:   []Work{Register, Relay},
		endings: append([]Ending{Early, Closes, LeavesOpen, Lingers}, moreEndings...),
		kinds:   []Kind{Assertion, Assertion, Crash, Mistake, Hang, Invariant, Condition, Declared, Thread, Task, Abort},
		faults:  allFaults, clients: []int{1, 1, 2}, servers: []int{3}, prepare: prepare,
	}
}

func (p program) seeds() string {
	if len(p.Misdeeds) > 0 && needsManyRuns(p.Misdeeds[0].Kind) {
		return fmt.Sprintf("%d..%d", p.seed, p.seed+silentSeeds-1)
	}
	return fmt.Sprintf("%d..%d", p.seed, p.seed+p.moreSeeds)
}

// settings returns the variables that make a hunt short, which every front end reads.
func (p program) settings() []string {
	if p.NoSetting {
		return nil
	}
	without := slowtest.DefaultModes
	if p.Stays {
		without = "quietend," + without
	}
	return []string{"ZOOBREAK_SEEDS=" + p.seeds(), "ZOOBREAK_WITHOUT=" + without, "ZOOBREAK_SHRINK=0", "ZOOBREAK_NO_NEIGHBORS=1", "ZOOBREAK_WORKERS=1"}
}

// flags returns those of zoobreak hunt.
func (p program) flags() []string {
	flags := []string{"--env=PUPPET", "--env=PUPPET_TRUTH"}
	for _, fault := range p.With {
		flags = append(flags, "--with="+fault)
	}
	if p.LongestOutage > 0 {
		flags = append(flags, fmt.Sprintf("--longest-outage=%ds", p.LongestOutage))
	}
	if p.AcceptsInvariant {
		flags = append(flags, "--accept=allowed")
	}
	if p.Work == Lock {
		flags = append(flags, "--accept=ME-belief [limitation]")
	}
	return flags
}

const python = "/usr/bin/python3" // the system's has kazoo

func preparePython(t *testing.T, project string) {
	need(t, "python3-pytest and python3-kazoo", python, "-c", "import kazoo, pytest")
	run(t, "cp", "-r", "testdata/puppet.py", "testdata/test_puppet.py", filepath.Join(*libraries, "python/zoobreak"), project)
	run(t, python, "-m", "compileall", "-q", project)
}

func prepareCommand(t *testing.T, project string, _ []program) func(program) []string {
	preparePython(t, project)
	return func(p program) []string {
		words := []string{"zoobreak", "hunt", fmt.Sprint("--clients=", p.Clients), fmt.Sprint("--finish=", p.Ending == Early)}
		if p.Invariant { // without --plans the command decides by other code, and accepts nothing
			words = append(words, "--plans=zoobreak-plans", "--checker="+python, "--checker=puppet.py", "--checker=check")
		}
		return slices.Concat(offline(words...), p.flags(), []string{"--", python, "puppet.py"})
	}
}

func preparePytest(t *testing.T, project string, _ []program) func(program) []string {
	preparePython(t, project)
	t.Setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")
	return func(program) []string {
		return offline(python, "-m", "pytest", "-p", "zoobreak.pytest_plugin", "-p", "no:cacheprovider", "test_puppet.py")
	}
}

// The options of a test in Java are constants, so each program has a class.
const javaTest = `class Test%d extends %s {
    @zoobreak.ZoobreakTest(clients = %d, flags = {"%s"})
    void acts(zoobreak.Client client) throws Exception { new Puppet(client).act(); }
}
`

const debianJars = `junit4 hamcrest zookeeper zookeeper-jute slf4j-api slf4j-nop opentest4j apiguardian-api picocli
	junit-jupiter-api junit-jupiter-engine junit-jupiter-params junit-platform-commons junit-platform-engine junit-platform-launcher
	junit-platform-console junit-platform-reporting`

func prepareJUnit(t *testing.T, project string, programs []program) func(program) []string {
	var source []byte
	for _, p := range programs {
		base := "Object"
		if p.Invariant {
			base = "Puppet.WithInvariant"
		}
		source = fmt.Appendf(source, javaTest, p.number, base, p.Clients, strings.Join(p.flags(), `", "`))
	}
	junit := compileJava(t, project, source, "testdata/Puppet.java")
	return func(p program) []string { return junit(fmt.Sprint("Test", p.number)) }
}

// compileJava compiles some tests with the library, and returns the command that runs one of their classes.
func compileJava(t *testing.T, project string, source []byte, others ...string) func(class string, options ...string) []string {
	var jars []string
	for name := range strings.FieldsSeq(debianJars) {
		jars = append(jars, "/usr/share/java/"+name+".jar")
	}
	need(t, "a JDK, junit5 and libzookeeper-java", "sh", "-c", "command -v javac && ls "+strings.Join(jars, " "))
	tests, classes := filepath.Join(project, "Tests.java"), filepath.Join(project, "classes")
	require.NoError(t, os.WriteFile(tests, source, 0o666))
	library, err := filepath.Glob(filepath.Join(*libraries, "java/src/main/java/zoobreak/*.java"))
	require.NoError(t, err)
	// These tests are Jupiter's, so an empty class saves them from needing TestNG.
	withoutTestNG := filepath.Join(project, "TestNgRun.java")
	require.NoError(t, os.WriteFile(withoutTestNG, []byte("package zoobreak; class TestNgRun { static void run(Object test) {} }"), 0o666))
	library = append(slices.DeleteFunc(library, func(file string) bool { return strings.HasPrefix(filepath.Base(file), "TestNg") }), withoutTestNG)
	classPath := strings.Join(append(jars, classes), ":")
	run(t, slices.Concat([]string{"javac", "-J-XX:TieredStopAtLevel=1", "-cp", classPath, "-d", classes, tests}, others, library)...)
	run(t, "cp", "-r", filepath.Join(*libraries, "java/src/main/resources/META-INF"), classes)
	return func(class string, options ...string) []string {
		return slices.Concat(offline("java", "-XX:TieredStopAtLevel=1", "-cp", classPath), options,
			[]string{"org.junit.platform.console.ConsoleLauncher", "--disable-banner", "--details=none", "--fail-if-no-tests", "-c", class})
	}
}

// offline returns a command that runs another one with no network but loopback.
func offline(command ...string) []string {
	return append([]string{"unshare", "--map-root-user", "--net", "sh", "-c", `ip link set lo up && exec "$@"`, "sh"}, command...)
}

// need skips a test of real processes if a command fails. Otherwise it puts zoobreak on the PATH.
func need(t *testing.T, what string, command ...string) {
	realproc.Need(t)
	command = offline(command...)
	if exec.Command(command[0], command[1:]...).Run() != nil {
		t.Skip("this needs a network namespace, " + what)
	}
	t.Setenv("PATH", filepath.Dir(zoobreak)+":"+os.Getenv("PATH"))
}

func build(t *testing.T, name, source string, tool ...string) string {
	file, err := filepath.Abs(filepath.Join(*binaries, name))
	require.NoError(t, err)
	if _, err := os.Stat(file); err != nil {
		run(t, append(tool, "-o", file, source)...)
	}
	return file
}

func run(t *testing.T, command ...string) {
	output, err := exec.Command(command[0], command[1:]...).CombinedOutput()
	require.NoError(t, err, "%s", output)
}
