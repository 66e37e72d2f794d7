package overlay

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/sim/exact"
)

// Toolchain is a go command that builds with an exact runtime.
type Toolchain struct {
	Release string   // "go1.27.5"
	Go      string   // the go command
	Env     []string // what it needs in its environment: GOROOT, GOTOOLCHAIN, GOFLAGS, and to be first in PATH
	// Progress, if set, receives a line for each package that Copy compiles.
	Progress io.Writer
	machine  Machine
	goFlags  string // the user's own
	list     string // the file that -overlay names
}

// Machine is what the go command inherits. A test may change its environment, and so keeps the one with which it started.
type Machine struct {
	Env   []string
	Cache string // zoobreak's directory in the user's cache
	Go    string // the go command; the default is the one on PATH
}

// ThisMachine returns the present environment. Its Cache is empty if the user has no such directory.
func ThisMachine() Machine {
	m := Machine{Env: os.Environ()}
	if cache, err := os.UserCacheDir(); err == nil {
		m.Cache = filepath.Join(cache, "zoobreak")
	}
	return m
}

// command returns a run of the stock go command.
func (m Machine) command(dir string, args ...string) *exec.Cmd {
	c := exec.Command(cmp.Or(m.Go, "go"), args...)
	c.Dir, c.Env = dir, m.Env
	return withPWD(c)
}

// withPWD keeps the go command from resolving the symbolic links of its directory, by which its cache knows the packages.
func withPWD(c *exec.Cmd) *exec.Cmd {
	c.Env = slices.Clip(c.Env)
	if filepath.IsAbs(c.Dir) {
		c.Env = append(c.Env, "PWD="+c.Dir)
	}
	return c
}

// variable returns the value of an environment variable. The last entry wins.
func (m Machine) variable(name string) (value string) {
	for _, entry := range m.Env {
		if key, v, _ := strings.Cut(entry, "="); strings.EqualFold(key, name) {
			value = v
		}
	}
	return value
}

// Command returns a run of the go command, in a directory; "" is the current one.
func (t *Toolchain) Command(dir string, args ...string) *exec.Cmd {
	c := exec.Command(t.Go, args...)
	c.Dir, c.Env = dir, slices.Concat(t.machine.Env, t.Env)
	return withPWD(c)
}

// settings are what the go command says of itself.
type settings struct{ GOVERSION, GOROOT, GOMODCACHE, GOFLAGS string }

// Prepare makes the toolchain that the go command uses in a directory exact. What it writes is
// in the user's cache, and is used again.
func Prepare(dir string) (*Toolchain, error) { return ThisMachine().Prepare(dir) }

// Prepare is the function of that name for another environment.
func (m Machine) Prepare(dir string) (*Toolchain, error) {
	cache := m.Cache
	if cache == "" {
		return nil, errNoCache
	}
	s, err := m.ask(dir)
	if err != nil {
		return nil, err
	}
	root, err := outside(s, cache)
	if err != nil {
		return nil, err
	}
	library := filepath.Join(root, "src")
	// The list has absolute paths, so a cache that was restored in another place needs a new one.
	made := filepath.Join(cache, "overlay", s.GOVERSION+"-"+fingerprint(s.GOVERSION, root, cache))
	if _, err := os.Stat(filepath.Join(made, listName)); err != nil {
		files, err := patch(s.GOVERSION, library)
		if err != nil {
			return nil, err
		}
		if err := write(made, library, files); err != nil {
			return nil, fmt.Errorf("overlay: %w", err)
		}
	}
	t := &Toolchain{Release: s.GOVERSION, Go: filepath.Join(root, "bin", "go"+suffix()), machine: m, goFlags: s.GOFLAGS}
	t.list = filepath.Join(made, listName)
	t.Env = []string{
		"GOROOT=" + root, "GOTOOLCHAIN=local", "GOFLAGS=" + merge(s.GOFLAGS, exact.Tag, t.list),
		"PATH=" + filepath.Join(root, "bin") + string(os.PathListSeparator) + m.variable("PATH"),
	}
	if err := t.verify(); err != nil {
		return nil, err
	}
	return t, nil
}

var errNoCache = errors.New("the user has no cache directory; set HOME or XDG_CACHE_HOME")

func suffix() string {
	if runtime.GOOS == "windows" {
		return ".exe"
	}
	return ""
}

// ask runs go env. In a module that asks for another release it tells of that one.
func (m Machine) ask(dir string) (s settings, err error) {
	out, err := m.command(dir, "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE", "GOFLAGS").Output()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return s, fmt.Errorf("overlay: go env: %s", strings.TrimSpace(string(exit.Stderr)))
	}
	if err == nil {
		err = json.Unmarshal(out, &s)
	}
	if err != nil {
		return s, fmt.Errorf("overlay: go env: %w", err)
	}
	return s, nil
}

// outside returns a path of GOROOT that is not in the module cache, where the go command keeps
// releases that it has fetched, and allows no overlay: there is a link to those.
func outside(s settings, cache string) (root string, err error) {
	if in, err := filepath.Rel(s.GOMODCACHE, s.GOROOT); err != nil || !filepath.IsLocal(in) {
		return s.GOROOT, nil
	}
	root = filepath.Join(cache, "goroot", filepath.Base(s.GOROOT)+"-"+fingerprint(s.GOROOT))
	if err := os.MkdirAll(filepath.Dir(root), 0o777); err != nil {
		return "", fmt.Errorf("overlay: %w", err)
	}
	if err := os.Symlink(s.GOROOT, root); err != nil && !errors.Is(err, os.ErrExist) {
		return "", fmt.Errorf("overlay: %w", err)
	}
	return root, nil
}

// KeepSymbols is the flag of the linker that undoes the stripping by go test. Workers find package variables by their symbols.
const KeepSymbols = "-s=false"

// merge adds to GOFLAGS. The last -tags and -ldflags win there, so those that are set already move into ours.
func merge(flags, tag, list string) string {
	var kept []string
	linker := KeepSymbols
	for _, f := range entries(flags) {
		name, value, _ := strings.Cut(strings.TrimPrefix(f, "-"), "=")
		switch strings.TrimPrefix(name, "-") {
		case "tags":
			tag = value + "," + tag
		case "ldflags":
			linker = strings.TrimSuffix(value, KeepSymbols)
			linker = strings.TrimSpace(strings.TrimSpace(linker) + " " + KeepSymbols)
		case "overlay":
		default:
			kept = append(kept, quote(f))
		}
	}
	return strings.Join(append(kept, quote("-ldflags="+linker), quote("-tags="+tag), quote("-overlay="+list)), " ")
}

// entries splits GOFLAGS, in which an entry with spaces is in quotes.
func entries(flags string) (all []string) {
	for flags = strings.TrimSpace(flags); flags != ""; flags = strings.TrimSpace(flags) {
		entry, rest, _ := strings.Cut(flags, " ")
		if q := flags[:1]; q == "'" || q == `"` {
			entry, rest, _ = strings.Cut(flags[1:], q)
		}
		all, flags = append(all, entry), rest
	}
	return all
}

func quote(entry string) string {
	switch {
	case !strings.ContainsAny(entry, " '\""):
		return entry
	case strings.Contains(entry, "'"):
		return `"` + entry + `"`
	}
	return "'" + entry + "'"
}
