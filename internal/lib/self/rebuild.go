package self

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
)

// GoCommand returns a run of the go command in a directory; "" is the current one.
type GoCommand func(dir string, args ...string) *exec.Cmd

// StockGo is the go command on PATH.
func StockGo(dir string, args ...string) *exec.Cmd {
	c := exec.Command("go", args...)
	c.Dir, c.Env = dir, os.Environ()
	return c
}

// Rebuild builds the running program again from the same source, with another toolchain or other flags.
type Rebuild struct {
	Main     string        // the program's package
	BuiltBy  GoCommand     // the toolchain of the running program
	Go       GoCommand     // the toolchain of the copy
	Flags    []string      // for go install
	Key      string        // identifies that toolchain in the cache
	Cache    string        // the directory of the copies
	Keep     time.Duration // how long an unused copy stays there
	Building func()        // called unless the copy is in the cache
	Progress io.Writer     // if set, receives a line for each package that is compiled
}

// Copy returns the file of the copy.
func (r Rebuild) Copy() (file string, err error) {
	program, err := os.Executable()
	if err != nil {
		return "", err
	}
	sum, err := hash(program)
	if err != nil {
		return "", err
	}
	file = filepath.Join(r.Cache, fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, r.Key, r.Flags, sum)))+exeSuffix())
	if _, err := os.Stat(file); err == nil {
		os.Chtimes(file, time.Time{}, time.Now()) // if this fails, the copy is merely pruned earlier
		return file, nil
	}
	from, target, err := r.source(program)
	if err != nil {
		return "", err
	}
	r.Building()
	if err := os.MkdirAll(r.Cache, 0o777); err != nil {
		return "", err
	}
	r.prune()
	draft, err := os.MkdirTemp(r.Cache, "draft-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(draft)
	c := r.Go(from, slices.Concat([]string{"install", "-v"}, r.Flags, []string{target})...)
	c.Env = append(c.Env, "GOBIN="+draft)
	if err := RunBuild(c, r.Progress); err != nil {
		return "", err
	}
	return file, os.Rename(filepath.Join(draft, path.Base(r.Main)+exeSuffix()), file)
}

func exeSuffix() string {
	if runtime.GOOS == "windows" {
		return ".exe"
	}
	return ""
}

func hash(file string) (string, error) {
	f, err := os.Open(file)
	if err != nil {
		return "", err
	}
	defer f.Close()
	h := sha256.New()
	_, err = io.Copy(h, f)
	return fmt.Sprintf("%x", h.Sum(nil)), err
}

func (r Rebuild) prune() {
	files, _ := os.ReadDir(r.Cache)
	for _, f := range files {
		if info, err := f.Info(); err == nil && time.Since(info.ModTime()) > r.Keep {
			os.RemoveAll(filepath.Join(r.Cache, f.Name()))
		}
	}
}

// source returns where and what the go command must install to build the program again. The module of the current
// directory comes first if go run or go tool took the program from there: that needs no network.
func (r Rebuild) source(program string) (dir, target string, err error) {
	if StartedByGo() {
		if here, ok := InModule(); ok && here.Checkout && !r.plainRunBuilds(program) {
			return "", "", errors.New("go run was given build flags, or the source has changed since; put the flags into GOFLAGS")
		} else if ok {
			return "", r.Main, nil
		}
	}
	if v := Version(); v.Published {
		return "", r.Main + "@" + v.Version, nil
	}
	if r.builtFrom("", program) {
		return "", r.Main, nil
	}
	dir, ok := BuiltIn()
	switch {
	case !ok:
		return "", "", errors.New("the source of this zoobreak is neither in the current module nor where it was built")
	case !r.builtFrom(dir, program):
		return "", "", fmt.Errorf("the source in %s has changed since this zoobreak was built: build it again", dir)
	}
	return dir, r.Main, nil
}

// builtFrom reports whether the program is up to date with the source that a directory's module has.
func (r Rebuild) builtFrom(dir, program string) bool {
	c := r.BuiltBy(dir, "build", "-n", "-o", program, r.Main)
	c.Env = append(c.Env, "GOPROXY=off")
	steps, err := c.CombinedOutput()
	return err == nil && !strings.Contains(string(steps), "/link")
}

// plainRunBuilds reports whether go run without flags would start this very program. After go run -tags or -overlay,
// a copy would silently test other code.
func (r Rebuild) plainRunBuilds(program string) bool {
	steps, err := r.BuiltBy("", "run", "-n", r.Main).CombinedOutput()
	lines := strings.Split(strings.TrimSpace(string(steps)), "\n")
	cached, err2 := hash(lines[len(lines)-1]) // the last step starts the program from the build cache
	own, err3 := hash(program)
	return errors.Join(err, err2, err3) == nil && cached == own
}

// compiled matches the lines in which go install -v names a package.
var compiled = regexp.MustCompile(`(?m)^\S+\n`)

// RunBuild runs the go command, copies what it prints to progress if that is set, and returns its complaints if it fails.
func RunBuild(c *exec.Cmd, progress io.Writer) error {
	var out bytes.Buffer
	c.Stdout = &out
	if progress != nil {
		c.Stdout = io.MultiWriter(&out, progress)
	}
	c.Stderr = c.Stdout
	err := lifeline.Run(c)
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return fmt.Errorf("%s: %s", strings.Join(c.Args[:2], " "), bytes.TrimSpace(compiled.ReplaceAll(out.Bytes(), nil)))
	}
	return err
}
