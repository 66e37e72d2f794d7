package self

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
)

// The import paths of the module and of its command.
const (
	Module = "github.com/zoobreak/zoobreak"
	Main   = Module + "/cmd/zoobreak"
)

// CommandEnv passes Program on to the tests that zoobreak starts, and to its copy for tier B.
const CommandEnv = "ZOOBREAK_COMMAND"

// TierEnv is the default of --tier. Its value A also keeps a Go test from building a deterministic copy.
const TierEnv = "ZOOBREAK_TIER"

// ErrNoGo is returned where the go command is needed and cannot be found.
var ErrNoGo = errors.New("the go command is not on PATH")

// NeedGo returns ErrNoGo if there is no go command to run.
func NeedGo() error {
	if _, err := exec.LookPath("go"); err != nil {
		return ErrNoGo
	}
	return nil
}

// Program returns what the user types, in the current directory, to start the running zoobreak again.
var Program = sync.OnceValue(func() cmdline.Program {
	if given := os.Getenv(CommandEnv); given != "" {
		return cmdline.Program(given)
	}
	if !StartedByGo() {
		return cmdline.Program(cmdline.Quote(shortName()))
	}
	if p, ok := throughModule(); ok {
		return p
	}
	if v := Version(); v.Published {
		return goRun(Main + "@" + v.Version)
	}
	return goRun(Main)
})

// ProgramForTest is Program for a test that imports zoobreak, whose user may never have run the command.
var ProgramForTest = sync.OnceValue(func() cmdline.Program {
	if given := os.Getenv(CommandEnv); given != "" {
		return cmdline.Program(given)
	}
	if p, ok := throughModule(); ok && !strings.HasPrefix(string(p), "go run .") { // a relative path would be from the test's directory
		return p
	}
	if _, err := exec.LookPath("zoobreak"); err == nil {
		return "zoobreak"
	}
	return goRun("-mod=mod", Main) // go.sum may lack what only the command needs
})

func goRun(args ...string) cmdline.Program {
	return cmdline.Program(cmdline.Go.With("run").With(args...).String())
}

// goBuilt matches where go run and go tool put a program: in their work directory, or in the build cache.
var goBuilt = regexp.MustCompile(`/(go-build\d+/b\d+/exe|[0-9a-f]{64}-d)/[^/]+$`)

// StartedByGo reports whether go run or go tool built this program, so that its path is of no use to the user.
func StartedByGo() bool {
	file, err := os.Executable()
	return err == nil && goBuilt.MatchString(filepath.ToSlash(file))
}

// shortName returns the name that this program was started by, without its directory if PATH leads to the same file.
func shortName() string {
	name := filepath.Base(os.Args[0])
	found, err1 := exec.LookPath(name)
	onPath, err2 := os.Stat(found)
	started, err3 := os.Stat(os.Args[0])
	if errors.Join(err1, err2, err3) == nil && os.SameFile(onPath, started) {
		return name
	}
	return os.Args[0]
}

// throughModule returns how the module of the current directory starts this version of zoobreak, if it can.
func throughModule() (cmdline.Program, bool) {
	here, ok := InModule()
	if !ok {
		return "", false
	}
	if cwd, err := os.Getwd(); err == nil && here.Checkout {
		if rel, err := filepath.Rel(cwd, filepath.Join(here.Dir, "cmd", "zoobreak")); err == nil {
			if rel = filepath.ToSlash(rel); !strings.HasPrefix(rel, ".") {
				rel = "./" + rel
			}
			return goRun(rel), true
		}
	}
	if tools, err := goList("tool"); err == nil && slices.Contains(strings.Fields(tools), Main) {
		return "go tool zoobreak", true
	}
	return goRun(Main), true
}

// Located is the zoobreak that a module builds.
type Located struct {
	Dir      string // empty if it is vendored
	Checkout bool   // the module is zoobreak itself
}

// InModule returns the zoobreak command that the module of the current directory can build, unless that is another
// published version than the running one.
func InModule() (Located, bool) {
	out, err := goList("-deps", "-f", "{{if not .DepOnly}}{{with .Module}}{{.Main}}\t{{.Version}}\t{{.Dir}}{{end}}{{end}}", Main)
	fields := strings.SplitN(strings.Trim(out, "\r\n"), "\t", 3)
	if err != nil || len(fields) != 3 {
		return Located{}, false
	}
	if v := Version(); v.Published && v.Version != fields[1] {
		return Located{}, false
	}
	return Located{Dir: fields[2], Checkout: fields[0] == "true"}, true
}

// goList asks about what is on this machine already: to name a command is no reason to download anything.
func goList(args ...string) (string, error) {
	c := exec.Command("go", append([]string{"list"}, args...)...)
	c.Env = append(os.Environ(), "GOPROXY=off")
	out, err := c.Output()
	return string(out), err
}
