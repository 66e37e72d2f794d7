package overlay

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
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
	cache    string
}

// Command returns a run of the go command, in a directory; "" is the current one.
func (t *Toolchain) Command(dir string, args ...string) *exec.Cmd {
	c := exec.Command(t.Go, args...)
	c.Dir = dir
	c.Env = append(os.Environ(), t.Env...)
	return c
}

// settings are what the go command says of itself.
type settings struct{ GOVERSION, GOROOT, GOMODCACHE, GOFLAGS string }

// Prepare makes the toolchain that the go command uses in a directory exact. What it writes is
// in the user's cache, and is used again.
func Prepare(dir string) (*Toolchain, error) {
	s, err := ask(dir)
	if err != nil {
		return nil, err
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, fmt.Errorf("overlay: %w", err)
	}
	cache = filepath.Join(cache, "zoobreak")
	root, err := outside(s, cache)
	if err != nil {
		return nil, err
	}
	library := filepath.Join(root, "src")
	made := filepath.Join(cache, "overlay", s.GOVERSION+"-"+fingerprint(s.GOVERSION, root))
	if _, err := os.Stat(filepath.Join(made, listName)); err != nil {
		files, err := patch(s.GOVERSION, library)
		if err != nil {
			return nil, err
		}
		if err := write(made, library, files); err != nil {
			return nil, fmt.Errorf("overlay: %w", err)
		}
	}
	flags := merge(s.GOFLAGS, exact.Tag, filepath.Join(made, listName))
	t := &Toolchain{Release: s.GOVERSION, Go: filepath.Join(root, "bin", "go"+suffix()), cache: cache,
		Env: []string{"GOROOT=" + root, "GOTOOLCHAIN=local", "GOFLAGS=" + flags,
			"PATH=" + filepath.Join(root, "bin") + string(os.PathListSeparator) + os.Getenv("PATH")}}
	if err := t.verify(); err != nil {
		return nil, err
	}
	return t, nil
}

func suffix() string {
	if runtime.GOOS == "windows" {
		return ".exe"
	}
	return ""
}

// ask runs go env. In a module that asks for another release it tells of that one.
func ask(dir string) (s settings, err error) {
	c := exec.Command("go", "env", "-json", "GOVERSION", "GOROOT", "GOMODCACHE", "GOFLAGS")
	c.Dir = dir
	out, err := c.Output()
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

// merge adds to GOFLAGS. The last -tags wins there, so those that are set already move into ours.
func merge(flags, tag, list string) string {
	var kept []string
	for _, f := range entries(flags) {
		name, value, _ := strings.Cut(strings.TrimPrefix(f, "-"), "=")
		switch strings.TrimPrefix(name, "-") {
		case "tags":
			tag = value + "," + tag
		case "overlay":
		default:
			kept = append(kept, quote(f))
		}
	}
	return strings.Join(append(kept, quote("-tags="+tag), quote("-overlay="+list)), " ")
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
