package codecov

import (
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
)

func TestWhichBranchesHandleErrors(t *testing.T) {
	t.Parallel()
	for body, want := range map[string][]string{
		`if err != nil { f() }`:                                                               {"if err != nil"},
		`if err == nil { f() } else { g() }`:                                                  {"else of if err == nil"},
		`if x := f(); ok && errors.Is(x, io.EOF) { f() }`:                                     {"if ok && errors.Is(x, io.EOF)"},
		`if !errors.Is(err, io.EOF) { return err }`:                                           nil,
		`if ctx.Err() != nil { return }`:                                                      {"if ctx.Err() != nil"},
		`if code != wire.OK { f() }`:                                                          {"if code != wire.OK"},
		`if ev.State == zk.StateExpired { f() }`:                                              {"if ev.State == zk.StateExpired"},
		`if n > 3 { return fmt.Errorf("x") }`:                                                 {"if n > 3"},
		`if n > 3 { return nil, ErrFull }`:                                                    {"if n > 3"},
		`if next != nil || errand || terrible { f() }`:                                        nil,
		`if err != nil { panic(err) }`:                                                        nil,
		`switch err { case nil: f(); case io.EOF: f(); default: f() }`:                        {"case io.EOF", "default"},
		`switch { case n > 1: f(); case readErr != nil: f() }`:                                {"case readErr != nil"},
		`switch x.(type) { case *PathError: f(); case int: f() }`:                             {"case *PathError"},
		`select { case <-ctx.Done(): return ctx.Err(); case <-c: f(); case <-g.Lost(): f() }`: {"select: case <-ctx.Done()", "select: case <-g.Lost()"},
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "p.go", "package p; func (t *T) m() { "+body+" }", 0)
		require.NoError(t, err)
		var got []string
		for _, h := range handlers(file) {
			got = append(got, h.code)
			require.Equal(t, "T.m", h.function)
		}
		require.Equal(t, want, got, body)
	}
}

// countersOf lays out functions as the runtime does. Each is its package's number, its own, and its counters.
func countersOf(functions ...[]uint32) *Counters {
	words := []uint32{0, 0, 0, 0} // a function that never ran
	for _, f := range functions {
		words = append(append(words, uint32(len(f)-2), f[0]+1), f[1:]...)
	}
	c := &Counters{memory: make([]atomic.Uint32, len(words))}
	for i, w := range words {
		c.memory[i].Store(w)
	}
	return c
}

func visits(h Hits) (all [][4]int) {
	h.each(func(pkg, function, block int, level byte) {
		all = append(all, [4]int{pkg, function, block, int(level)})
	})
	return all
}

func TestTakeReturnsEachCountOnceAndRestoreReturnsAll(t *testing.T) {
	t.Parallel()
	c := countersOf([]uint32{2, 200, 1, 0, 3, 4, 16}, []uint32{0, 0, 0})
	require.Equal(t, [][4]int{{2, 200, 0, 1}, {2, 200, 2, 1}, {2, 200, 3, 2}, {2, 200, 4, 3}}, visits(c.Take()))
	require.Empty(t, c.Take())
	const last = 4 + headerWords + 4
	c.memory[last].Add(1)
	require.Equal(t, [][4]int{{2, 200, 4, 1}}, visits(c.Take()))
	c.Restore()
	require.EqualValues(t, 17, c.memory[last].Load())
}

func TestTheSimulatorAndTheStandardLibraryAreNotUnderTest(t *testing.T) {
	t.Parallel()
	for path, want := range map[string]bool{"node": true, "node/tree": true, "recipes": true, "node/bugs": false, "recipes/naive": false, "sim": false} {
		require.Equal(t, want, underTest(instrumented{path: self.Module + "/" + path, module: self.Module}), path)
	}
	require.True(t, underTest(instrumented{path: "shop/cart", module: "shop"}))
	require.False(t, underTest(instrumented{path: "net/http"}))
}

const program = `package main

import "os"

func main() {
	if _, err := os.Stat("."); err != nil {
		println()
	}
	if on.Has(bugs.A) {
		println()
	}
}

func unused() error {
	if len(os.Args) > 1 {
		return os.ErrInvalid
	}
	return nil
}

type set struct{ A int }

var on, bugs set

func (set) Has(int) bool { return false }
`

// The metadata comes from the Go release under test, so this fails if its format changes.
func TestAReportFromRealMetadata(t *testing.T) {
	slowtest.Mark(t)
	t.Parallel()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module shop\n\ngo 1.25\n"), 0o666))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "main.go"), []byte(program), 0o666))
	c := exec.Command("go", "run", "-cover", ".")
	c.Dir, c.Env = dir, append(os.Environ(), "GOCOVERDIR="+dir, "GOWORK=off")
	out, err := c.CombinedOutput()
	require.NoError(t, err, "%s", out)
	files, _ := filepath.Glob(filepath.Join(dir, "covmeta.*"))
	require.Len(t, files, 1)
	metadata, err := os.ReadFile(files[0])
	require.NoError(t, err)

	tally, err := NewTally(metadata, dir)
	require.NoError(t, err)
	tally.Add(countersOf([]uint32{0, 0, 1}).Take()) // the first block of main
	require.Equal(t, &reports.CodeCoverage{
		Packages: []reports.PackageCoverage{{Path: "shop", Statements: 7, Reached: 1, ErrorBranches: 2}},
		Unreached: []reports.ErrorBranch{
			{Package: "shop", File: "shop/main.go", Line: 6, Function: "main", Code: "if err != nil", FunctionRan: true},
			{Package: "shop", File: "shop/main.go", Line: 15, Function: "unused", Code: "if len(os.Args) > 1"},
		},
	}, tally.Report())

	tally, err = NewTally(metadata, t.TempDir())
	require.NoError(t, err)
	require.NotEmpty(t, tally.Report().Packages[0].NoSource)
	require.Equal(t, 8, tally.Report().Packages[0].Statements, "the bug switch is unknown without the source")

	for n := range len(metadata) - 1 { // the last byte is a flag that is not read
		_, err := decodeMetadata(metadata[:n])
		require.Error(t, err, "%d bytes", n)
	}
}
