package built

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
)

// fileEnv names the command for a test that runs again in a namespace.
const fileEnv = "BUILT_COMMAND"

// Run is m.Run for tests that start the command. It first passes the command's file to use, and returns the exit code.
func Run(m *testing.M, use func(command string)) int {
	if file := os.Getenv(fileEnv); file != "" {
		use(file)
		return m.Run()
	}
	code, err := buildAndRun(m, use)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return code
}

func buildAndRun(m *testing.M, use func(command string)) (code int, _ error) {
	_, source, _, _ := runtime.Caller(0)
	checkout := filepath.Join(source, "../../../..")
	dir, err := os.MkdirTemp("", "zoobreak")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, "zoobreak")
	if err := errors.Join(build(checkout, file), os.Setenv(fileEnv, file)); err != nil {
		return 0, err
	}
	use(file)
	code = m.Run()
	return code, logSources(checkout, []string{"./cmd/zoobreak", "./zootest/...", "./zooserver"}, libraries...)
}

// libraries has the source of those for Java and Python.
var libraries = []string{"cmd/zoobreak/packages/java/src/main", "cmd/zoobreak/packages/python/zoobreak"}

// build starts from the command that make has built. The go command keeps that if its source and its flags are the same.
func build(checkout, file string) error {
	made, err := os.ReadFile(filepath.Join(checkout, "bin", "zoobreak"))
	if err == nil {
		err = os.WriteFile(file, made, 0o777)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if out, err := exec.Command("go", "build", "-C", checkout, "-o", file, "./cmd/zoobreak").CombinedOutput(); err != nil {
		return fmt.Errorf("zoobreak does not build: %w\n%s", err, out)
	}
	return nil
}
