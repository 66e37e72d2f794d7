package zootest

import (
	"flag"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
	"github.com/zoobreak/zoobreak/sim/exact/overlay"
)

// A worker executes the test up to its hunt, so it must start as this process did. Tests may change both of these later.
var (
	packageDir, _ = os.Getwd()
	commandLine   = slices.Clone(os.Args)
)

// huntDirEnv has the directory in which the test process has called Hunt, if that is not the package's.
const huntDirEnv = "ZOOBREAK_HUNT_DIR"

// newPool returns up to n workers.
func newPool(n int, command func() *exec.Cmd) *worker.Pool {
	p := worker.NewPool(n, command)
	p.Environment = initialEnvironment
	return p
}

// command makes the command line of a worker: this test binary or its copy, with this test alone.
func (h *goTest) command(flags ...string) func() *exec.Cmd {
	args := slices.Concat(onlyTest(h.t.Name()), withFlags(forwarded(), slices.Concat(h.flags, flags)))
	dir, changes := changedDir(), changedVariables()
	return func() *exec.Cmd {
		c := exec.Command(commandLine[0], args...)
		if h.copy != "" {
			c.Path, c.Err = h.copy, overlay.KeepCopy(h.copy)
		}
		own := h.assignment
		own.InputLog = h.nextInputLog()
		c.Dir, c.Env = packageDir, slices.Concat([]string{"PWD=" + packageDir, huntDirEnv + "=" + dir, own.variable()}, changes, h.raceVariables)
		return c
	}
}

// assignWorkers prepares what all workers of the hunt get.
func (h *goTest) assignWorkers() {
	if h.copy != "" {
		h.assignment.Client = clientBinary()
	}
	if keepsArtifacts() {
		h.assignment.Artifacts = h.t.ArtifactDir()
	}
	if h.noCopy == nil {
		h.assignment.LateChecks = h.t.TempDir()
	}
	h.logRaces()
	h.logInputs()
}

// onlyTest returns the flags with which this binary executes one test, for as long as it takes.
func onlyTest(test string) []string {
	return []string{"-test.run=" + cmdline.RunPattern(test), "-test.count=1", "-test.timeout=0"}
}

// withFlags puts flags after the others, which they then override, and before the test's plain arguments.
func withFlags(args, flags []string) []string {
	end := slices.Index(args, "--")
	if end < 0 {
		end = len(args)
	}
	return slices.Concat(args[:end], flags, args[end:])
}

// changedDir returns the current directory, or "" if that is the package's.
func changedDir() string {
	if dir, _ := os.Getwd(); dir != packageDir {
		return dir
	}
	return ""
}

// enterHuntDir repeats a change of directory that this worker has not executed, such as that of an earlier test.
func enterHuntDir() error {
	if dir := os.Getenv(huntDirEnv); dir != "" && changedDir() == "" {
		return os.Chdir(dir)
	}
	return nil
}

// shareAcceptances puts those of the options where a worker finds them, for zoobreak hunt.
func (h *goTest) shareAcceptances() {
	patterns := slices.Clone(h.settings.Accept)
	for _, a := range h.accepted {
		patterns = append(patterns, a.Rule)
	}
	for i, pattern := range patterns {
		patterns[i] = scenarios.MaskSignature(h.scenario, pattern)
	}
	h.scenario.Settings.Accept = patterns
}

// forwarded returns the arguments that a program under test may depend on.
func forwarded() []string { return forwardedOf(flag.CommandLine, commandLine[1:]) }

// forwardedOf repeats flags as they were typed: String gives nothing for a flag.Func, and other text for most lists.
func forwardedOf(flags *flag.FlagSet, typed []string) (args []string) {
	wasTyped := map[string]bool{}
	for len(typed) > 0 && strings.HasPrefix(typed[0], "-") && strings.Trim(typed[0], "-") != "" {
		name, value, hasValue := strings.Cut(strings.TrimLeft(typed[0], "-"), "=")
		typed = typed[1:]
		switch {
		case hasValue:
		case takesValue(flags.Lookup(name)) && len(typed) > 0:
			value, typed = typed[0], typed[1:]
		default:
			value = "true"
		}
		if affectsPrograms(name) && flags.Lookup(name) != nil {
			args, wasTyped[name] = append(args, "-"+name+"="+value), true
		}
	}
	flags.Visit(func(f *flag.Flag) { // these come from flag.Set, perhaps in code that a worker does not execute
		if affectsPrograms(f.Name) && !wasTyped[f.Name] && f.Value.String() != "" {
			args = append(args, "-"+f.Name+"="+f.Value.String())
		}
	})
	if rest := flags.Args(); len(rest) > 0 {
		args = slices.Concat(args, []string{"--"}, rest)
	}
	return args
}

func takesValue(f *flag.Flag) bool {
	if f == nil {
		return false
	}
	b, ok := f.Value.(interface{ IsBoolFlag() bool })
	return !ok || !b.IsBoolFlag()
}

// affectsPrograms holds for the test's own flags, for -short, and for the settings on which runs depend.
func affectsPrograms(name string) bool {
	isOwn := !strings.HasPrefix(name, "test.") && !strings.HasPrefix(name, "zoobreak.")
	row, _ := settings.Find(strings.TrimPrefix(name, "zoobreak."))
	return isOwn || name == "test.short" || row.Affects&settings.Runs != 0 || row.Name == "expect"
}
