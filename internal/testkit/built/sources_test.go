package built

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The module has a copy of this package's source, so that its test calls the real logSources.
func TestAnEditOfTheCommandEndsACachedPass(t *testing.T) {
	module, written := t.TempDir(), time.Now().Add(-time.Hour) // Go caches no result that depends on a fresh file
	write := func(name, content string) {
		file := filepath.Join(module, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o777))
		require.NoError(t, os.WriteFile(file, []byte(content), 0o666))
		written = written.Add(time.Second)
		for ; file != module; file = filepath.Dir(file) {
			require.NoError(t, os.Chtimes(file, written, written))
		}
	}
	source, err := os.ReadFile("sources.go")
	require.NoError(t, err)
	write("go.mod", "module m\ngo 1.27\n")
	write("cmd/main.go", "package main\nimport _ \"m/judge\"\nfunc main() {}")
	write("judge/judge.go", "package judge")
	write("unused/unused.go", "package unused")
	write("built/sources.go", string(source))
	write("built/a_test.go", `package built
import "testing"
func TestA(*testing.T) {}
func TestMain(m *testing.M) { m.Run(); if err := logSources("..", []string{"./cmd"}); err != nil { panic(err) } }`)
	test := func() string {
		out, err := exec.Command("go", "test", "-C", module, "-vet=off", "./built").CombinedOutput()
		require.NoError(t, err, "%s", out)
		return string(out)
	}

	require.NotContains(t, test(), "(cached)")
	write("unused/unused.go", "package unused // edited")
	require.Contains(t, test(), "(cached)")
	write("judge/judge.go", "package judge // edited")
	require.NotContains(t, test(), "(cached)")
}
