package zootest

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/zoobreak/zoobreak/hunt/progress"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/sim/exact/overlay"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// Under plain go test this process only draws, judges and reports. Its workers are a copy of it on the deterministic runtime.

// workerRuntime says on which runtime the runs of a test happen.
type workerRuntime struct {
	copy   string // the program of the workers; empty if it is this one
	noCopy error  // why they have the stock runtime; nil if they have the deterministic one
}

var errStockAsked = errors.New(self.TierEnv + " asks for the stock runtime")

// startMachine is read before a test can change its environment.
var startMachine = func() overlay.Machine {
	m := overlay.ThisMachine()
	if !guest.Exact && testing.Testing() {
		m.Go, _ = exec.LookPath("go") // the build reports that there is none
	}
	return m
}()

// built is the result of the one build that this process makes.
var built struct {
	sync.Mutex
	runtime *workerRuntime
}

// runtimeFor builds the copy if the cache has none.
func runtimeFor(t *testing.T) workerRuntime {
	t.Helper()
	switch {
	case guest.Exact:
		return workerRuntime{}
	case os.Getenv(worker.Env) != "" || strings.EqualFold(strings.TrimSpace(os.Getenv(self.TierEnv)), "A"):
		return workerRuntime{noCopy: errStockAsked}
	}
	built.Lock()
	defer built.Unlock()
	if built.runtime != nil {
		return *built.runtime
	}
	ctx, cancel := beforeDeadline(t)
	defer cancel()
	binary, machine := describeThisBinary()
	file, err := machine.CopyOfTest(ctx, binary, func() {
		progress.Println("zoobreak: compiling the deterministic runtime; this takes a few minutes, once")
	})
	if errors.Is(err, context.DeadlineExceeded) {
		t.Fatalf("zootest: no verdict: the -timeout of %v has ended the build of the deterministic runtime; the next go test continues it", timeout())
	}
	built.runtime = &workerRuntime{copy: file}
	if err != nil {
		built.runtime = &workerRuntime{noCopy: err}
	}
	return *built.runtime
}

// describeThisBinary returns how this test was probably built. The copy is used only if that gives this very binary.
func describeThisBinary() (b overlay.TestBinary, m overlay.Machine) {
	b.File, _ = os.Executable() // the copy reports an unreadable one
	b.Dir, b.Packages, b.CoverMode, b.Covered = sourceDir(), []string{thisPackage()}, testing.CoverMode(), coveredPackages(b.File)
	m = startMachine
	args := argumentsOfGoTest()
	if args == nil {
		var variables []string
		b.Build, variables = recordedBuild()
		b.HasLinkerFlags, m.Env = buildSetting("-trimpath") != "true", slices.Concat(m.Env, variables)
		return b, m
	}
	b.Build, args = cmdline.ParseBuild(args)
	b.Build.Dir, b.Dir, b.HasLinkerFlags = "", directoryOfGoTest(), true
	if info, ok := debug.ReadBuildInfo(); ok && strings.HasPrefix(info.Path, "command-line-arguments") {
		b.Packages = slices.DeleteFunc(args, func(arg string) bool { return filepath.Ext(arg) != ".go" || strings.HasPrefix(arg, "-") })
	}
	return b, m
}

// directoryOfGoTest returns the working directory of the go command. Its cache knows packages by their paths, so this keeps the
// symbolic links that the package's own path has.
func directoryOfGoTest() string {
	dir, _ := os.Readlink(filepath.Join("/proc", strconv.Itoa(os.Getppid()), "cwd")) // its arguments were readable
	for above := packageDir; above != filepath.Dir(above); above = filepath.Dir(above) {
		if resolved, _ := filepath.EvalSymlinks(above); resolved == dir {
			return above
		}
	}
	return dir
}

// sourceDir returns the directory of the calling test's file, because a binary from go test -c may run anywhere.
func sourceDir() string {
	stack := make([]uintptr, 100)
	frames := runtime.CallersFrames(stack[:runtime.Callers(1, stack)])
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		if _, err := os.Stat(f.File); err == nil && filepath.IsAbs(f.File) && strings.HasSuffix(f.File, "_test.go") {
			return filepath.Dir(f.File)
		}
	}
	return packageDir
}

// recordedBuild returns the flags and the variables in Go's build information.
func recordedBuild() (b cmdline.Build, variables []string) {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return b, nil
	}
	var flags []string
	for _, s := range info.Settings {
		switch entry := s.Key + "=" + s.Value; {
		case entry == "-buildmode=exe": // also where the default is another
		case strings.HasPrefix(entry, "-"):
			flags = append(flags, entry)
		case s.Key == strings.ToUpper(s.Key):
			variables = append(variables, entry)
		}
	}
	b, _ = cmdline.ParseBuild(flags)
	return b, variables
}

var (
	selectedForCoverage = regexp.MustCompile(`Covered = ".+"\s+testdeps\.CoverSelectedPackages = \[\]string\{(.*)\}`)
	quoted              = regexp.MustCompile(`[^", ]+`)
)

// coveredPackages returns those that -coverpkg has selected. Only the generated main package, which lies beside the binary during
// go test, has that list.
func coveredPackages(binary string) []string {
	if testing.CoverMode() == "" {
		return nil
	}
	source, _ := os.ReadFile(filepath.Join(filepath.Dir(binary), "_testmain.go"))
	if m := selectedForCoverage.FindSubmatch(source); m != nil {
		return quoted.FindAllString(string(m[1]), -1)
	}
	return nil
}
