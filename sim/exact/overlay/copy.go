package overlay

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
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/self"
)

// Copy returns the calling program, whose package main this is, built by the toolchain from
// the same source. It is built once for each program; building is called before that.
func (t *Toolchain) Copy(main string, building func()) (file string, err error) {
	program, err := os.Executable()
	if err != nil {
		return "", err
	}
	sum, err := hash(program)
	if err != nil {
		return "", err
	}
	dir := filepath.Join(t.cache, "bin")
	file = filepath.Join(dir, fingerprint(t.Release, sum)+suffix())
	if _, err := os.Stat(file); err == nil {
		return file, nil
	}
	from, target, err := recipe(program, main)
	if err != nil {
		return "", err
	}
	building()
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return "", err
	}
	prune(dir)
	draft, err := os.MkdirTemp(dir, "draft-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(draft)
	c := t.Command(from, "install", "-v", target)
	c.Env = append(c.Env, "GOBIN="+draft)
	if err := output(c, t.Progress); err != nil {
		return "", err
	}
	return file, os.Rename(filepath.Join(draft, path.Base(main)+suffix()), file)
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

// kept is how long a copy is kept.
const kept = 7 * 24 * time.Hour

func prune(dir string) {
	files, _ := os.ReadDir(dir)
	for _, f := range files {
		if info, err := f.Info(); err == nil && time.Since(info.ModTime()) > kept {
			os.RemoveAll(filepath.Join(dir, f.Name()))
		}
	}
}

// recipe returns where and what the go command must install to build the program again from the same source. The module of
// the current directory comes first if go run or go tool took the program from there: that needs no network.
func recipe(program, main string) (dir, target string, err error) {
	if self.StartedByGo() {
		if _, ok := self.InModule(); ok {
			return "", main, nil
		}
	}
	if v := self.Version(); v.Published {
		return "", main + "@" + v.Version, nil
	}
	if builtFrom("", program, main) {
		return "", main, nil
	}
	dir, ok := self.BuiltIn()
	switch {
	case !ok:
		return "", "", errors.New("the source of this zoobreak is neither in the current module nor where it was built")
	case !builtFrom(dir, program, main):
		return "", "", fmt.Errorf("the source in %s has changed since this zoobreak was built: build it again", dir)
	}
	return dir, main, nil
}

// builtFrom reports whether the program is up to date with the source that a directory's module has.
func builtFrom(dir, program, main string) bool {
	c := exec.Command("go", "build", "-n", "-o", program, main)
	c.Dir, c.Env = dir, append(os.Environ(), "GOPROXY=off")
	steps, err := c.CombinedOutput()
	return err == nil && !strings.Contains(string(steps), "/link")
}

// compiled matches the lines in which go install -v names a package.
var compiled = regexp.MustCompile(`(?m)^\S+\n`)

// output runs a command, copies what it prints to progress if that is set, and returns its complaints if it fails.
func output(c *exec.Cmd, progress io.Writer) error {
	var out bytes.Buffer
	c.Stdout = &out
	if progress != nil {
		c.Stdout = io.MultiWriter(&out, progress)
	}
	c.Stderr = c.Stdout
	err := c.Run()
	var exit *exec.ExitError
	if errors.As(err, &exit) {
		return fmt.Errorf("%s: %s", strings.Join(c.Args[:2], " "), bytes.TrimSpace(compiled.ReplaceAll(out.Bytes(), nil)))
	}
	return err
}
