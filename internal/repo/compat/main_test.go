package compat

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

const modulePath = "github.com/zoobreak/zoobreak"

// release is a commit whose stored files must keep opening.
type release struct {
	commit  string
	samples string // its directory below -samples
	tree    string // its files; TestMain sets it
	// processes says that its samples run real processes.
	processes bool
	// pytest says that its sample program is a pytest suite, and not a Go module.
	pytest bool
	// libraries says that it has sample projects for the Java and Python libraries.
	libraries bool
	// strongSeeds says that its hunts had strong seeds by default, so its samples run with no setting.
	strongSeeds bool
	// accepts is a true finding of today's checks in its sample program, which the changelog tells such a test to accept.
	accepts string
	// hunts has, for each rule that its sample programs break, the files of those programs.
	hunts map[string][]string
}

var releases = []*release{
	{commit: "53ec400", samples: "."},
	{commit: "62bd9105", samples: "62bd9105"},
	{commit: "50c244a8", samples: "50c244a8", processes: true, hunts: map[string][]string{
		"registered-once": {"worker.py"}, "process-fail": {"redis.yaml"},
	}},
	{commit: "8a812f80", samples: "8a812f80", processes: true, pytest: true, hunts: map[string][]string{
		"registered-once": {"worker.py"}, "set-lost": {"replica.yaml"},
	}},
	// The clients of its lock end for good at their first error.
	{commit: "f92b9bcd", samples: "f92b9bcd", processes: true, accepts: "habit-stopped", hunts: map[string][]string{
		"internal": {"lists.yaml"}, "final-check": {"operator.yaml"},
	}},
	{commit: "c028389b", samples: "c028389b", processes: true, hunts: map[string][]string{
		"barrier-holds": {"barrier.yaml"}, "log-lost": {"stream.yaml"}, "set-unexpected": {"slow.yaml"},
	}},
	{commit: "92eea5de", samples: "92eea5de", processes: true, hunts: map[string][]string{
		"eventually": {"member.yaml"}, "assert-always": {"seats.yaml"}, "within": {"tasks.yaml"}, "lock-granted": {"waiter.yaml"},
	}},
	{commit: "d320115f", samples: "d320115f", processes: true, libraries: true, hunts: map[string][]string{
		"registered-once": {"broker.yaml"}, "assert-always": {"counter.yaml", "registry.yaml"}, "eventually": {"poller.yaml", "publisher.yaml"},
	}},
	{commit: "687fb83c", samples: "687fb83c", processes: true, libraries: true, hunts: map[string][]string{
		"assert-always": {"handoff.yaml"}, "within": {"lease.yaml"}, "eventually": {"resolver.yaml"},
	}},
	{commit: "7be64f90", samples: "7be64f90", processes: true, libraries: true, hunts: map[string][]string{
		"attempt": {"beat.yaml"}, "process-crash": {"starter.yaml"}, "background-crash": {"watcher.yaml"},
	}},
	{commit: "d2205fc6", samples: "d2205fc6", processes: true, libraries: true, hunts: map[string][]string{
		"assert-always": {"seat.yaml"}, "habit-stopped": {"lister.yaml"}, "set-lost": {"redis.yaml"},
	}},
	{commit: "2e644c9e", samples: "2e644c9e", processes: true, libraries: true, strongSeeds: true, hunts: map[string][]string{
		"final-check": {"service.yaml"}, "process-hang": {"drain.yaml"}, "registered-once": {"adopt.py"},
	}},
}

// shortSeeds is the variable with which a test leaves out the faults of strong seeds.
const shortSeeds = "ZOOBREAK_WITHOUT=thorough,kills,pauses"

// env has the variables with which the changelog tells the programs of this release to run.
func (r *release) env() (variables []string) {
	if !r.strongSeeds {
		variables = append(variables, shortSeeds)
	}
	if r.accepts != "" {
		variables = append(variables, "ZOOBREAK_ACCEPT="+r.accepts)
	}
	return variables
}

// forEachRelease runs a parallel subtest for each.
func forEachRelease(t *testing.T, test func(*testing.T, *release)) {
	t.Parallel()
	for _, r := range releases {
		t.Run(r.commit, func(t *testing.T) {
			t.Parallel()
			test(t, r)
		})
	}
}

var prebuilt = flag.String("binary", "", "test the zoobreak command in this `file`, instead of building this checkout")

// TestMain sets these once for all tests.
var (
	currentTree string // the root of this checkout
	binary      string // the zoobreak command of this checkout
)

func TestMain(m *testing.M) {
	flag.Parse()
	scratch, err := os.MkdirTemp("", "compat")
	if err == nil {
		err = prepare(scratch)
	}
	code := 1
	if err == nil {
		code = m.Run()
	} else {
		fmt.Fprintln(os.Stderr, err)
	}
	os.RemoveAll(scratch)
	os.Exit(code)
}

func prepare(scratch string) (err error) {
	if currentTree, err = filepath.Abs("../../.."); err != nil {
		return err
	}
	for _, r := range releases {
		if err := r.extract(scratch); err != nil {
			return err
		}
	}
	if *prebuilt != "" {
		binary, err = filepath.Abs(*prebuilt)
		return err
	}
	binary = filepath.Join(scratch, "zoobreak")
	return build(currentTree, binary)
}

func (r *release) extract(scratch string) error {
	r.tree = filepath.Join(scratch, r.commit)
	if err := os.Mkdir(r.tree, 0o777); err != nil {
		return err
	}
	archive := r.tree + ".tar"
	if err := execute(currentTree, "git", "archive", "--output", archive, r.commit); err != nil {
		return fmt.Errorf("release %s is not in this clone (git fetch --unshallow): %w", r.commit, err)
	}
	return execute(r.tree, "tar", "-xf", archive)
}

func build(tree, out string) error {
	return execute(tree, "go", "build", "-o", out, "./cmd/zoobreak")
}

// execute runs a command that must succeed.
func execute(dir, name string, args ...string) error {
	c := exec.Command(name, args...)
	c.Dir = dir
	if out, err := c.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", c, err, out)
	}
	return nil
}

// cli runs one build of the zoobreak command in one directory.
type cli struct {
	t         *testing.T
	path, dir string
	tier      string   // empty for the default
	offline   bool     // it runs in a network namespace of its own
	env       []string // more variables
}

type output struct {
	stdout, stderr []byte
	code           int
}

func (z cli) run(args ...string) output {
	z.t.Helper()
	var stdout, stderr bytes.Buffer
	command := append([]string{z.path}, args...)
	if z.offline {
		command = offline(command...)
	}
	c := exec.Command(command[0], command[1:]...)
	c.Dir, c.Env = z.dir, append(os.Environ(), "ZOOBREAK_TIER="+z.tier)
	c.Env = append(c.Env, z.env...)
	if z.offline {
		c.Env = append(c.Env, "PATH=/usr/bin:"+os.Getenv("PATH")) // the system's Python has kazoo
	}
	c.Stdout, c.Stderr = &stdout, &stderr
	var exit *exec.ExitError
	if err := c.Run(); !errors.As(err, &exit) {
		require.NoError(z.t, err)
	}
	return output{stdout.Bytes(), stderr.Bytes(), c.ProcessState.ExitCode()}
}
