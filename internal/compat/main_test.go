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

const (
	releaseCommit = "53ec400"
	modulePath    = "github.com/zoobreak/zoobreak"
)

// TestMain sets these once for all tests.
var (
	currentTree string // the root of this checkout
	releaseTree string // the files of the release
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
	if currentTree, err = filepath.Abs("../.."); err != nil {
		return err
	}
	releaseTree, binary = filepath.Join(scratch, "release"), filepath.Join(scratch, "zoobreak")
	if err := os.Mkdir(releaseTree, 0o777); err != nil {
		return err
	}
	archive := filepath.Join(scratch, "release.tar")
	if err := execute(currentTree, "git", "archive", "--output", archive, releaseCommit); err != nil {
		return fmt.Errorf("the release is not in this clone (git fetch --unshallow): %w", err)
	}
	if err := execute(releaseTree, "tar", "-xf", archive); err != nil {
		return err
	}
	return build(currentTree, binary)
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
	tier      string // empty for the default
}

type output struct {
	stdout, stderr []byte
	code           int
}

func (z cli) run(args ...string) output {
	z.t.Helper()
	var stdout, stderr bytes.Buffer
	c := exec.Command(z.path, args...)
	c.Dir, c.Env = z.dir, append(os.Environ(), "ZOOBREAK_TIER="+z.tier)
	c.Stdout, c.Stderr = &stdout, &stderr
	var exit *exec.ExitError
	if err := c.Run(); !errors.As(err, &exit) {
		require.NoError(z.t, err)
	}
	return output{stdout.Bytes(), stderr.Bytes(), c.ProcessState.ExitCode()}
}
