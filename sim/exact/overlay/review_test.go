package overlay

import (
	"go/ast"
	"go/types"
	"go/version"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// reviewed are the packages in which a new release can add nondeterminism, or a path to the kernel, that no edit covers.
var reviewed = strings.Fields(`
	runtime internal/runtime/maps internal/sync sync sync/atomic context time unique weak maps
	os os/signal net syscall internal/poll internal/syscall/unix
	crypto/rand crypto/internal/sysrand crypto/internal/fips140/drbg hash/maphash math/rand math/rand/v2`)

// suspect matches the functions whose callers the overlay may have to edit.
var suspect = regexp.MustCompile("^(" + strings.Join([]string{
	`(runtime\.)?Gosched|goyield|gopark\w*|goready|ready|injectglist|\w*runqput\w*|semacquire1?`, // scheduling
	`(runtime_)?procPin|runtime\.(GOMAXPROCS|NumCPU|SetFinalizer|AddCleanup)`,                    // processors and the collector
	`(cheap|runtime_)?rand(n|u?64)?|bootstrapRand|rand\.\w+`,                                     // randomness
	`nanotime|runtimeNano|cputicks`,                                                              // the real clock
	`(syscall\.)?[rR]aw\w*Syscall\w*|syscall\.(Socket|Netlink\w+)`,                               // system calls that no hook simulates
}, "|") + ")$")

// suspects returns a line for each place of a package that may need an edit. The lines have no positions, so those
// of two releases can be compared.
func (l *library) suspects(pkg string) (map[string]bool, error) {
	files, err := l.parse(pkg)
	found := map[string]bool{}
	for _, file := range files {
		for _, decl := range file.Decls {
			for _, line := range suspectsIn(decl) {
				found[pkg+": "+line] = true
			}
		}
	}
	return found, err
}

func suspectsIn(decl ast.Decl) (lines []string) {
	name := "a declaration"
	if f, ok := decl.(*ast.FuncDecl); ok {
		name = f.Name.Name
		if f.Recv != nil {
			name = strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*") + "." + name
		}
		if ast.IsExported(name) && f.Name.IsExported() {
			lines = append(lines, name+" is exported")
		}
	}
	ast.Inspect(decl, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			if called := types.ExprString(n.Fun); suspect.MatchString(called) {
				lines = append(lines, name+" calls "+called)
			} else if called == "runtime_Semrelease" { // an argument says whether it yields
				lines = append(lines, name+" calls "+types.ExprString(n))
			}
		case *ast.Ident:
			if strings.HasPrefix(n.Name, "waitReason") {
				lines = append(lines, "a goroutine can wait with "+n.Name)
			}
		}
		return true
	})
	return lines
}

func newSuspects(t *testing.T, before, after *library, packages ...string) (lines []string) {
	for _, pkg := range packages {
		old, err := before.suspects(pkg)
		require.NoError(t, err)
		all, err := after.suspects(pkg)
		require.NoError(t, err)
		maps.DeleteFunc(all, func(line string, _ bool) bool { return old[line] })
		lines = append(lines, slices.Sorted(maps.Keys(all))...)
	}
	return lines
}

// previousRelease returns the newest tested release of an earlier version than this one, or "".
func previousRelease() (previous string) {
	for _, row := range tested {
		if version.Compare(version.Lang(row), version.Lang(strings.Fields(runtime.Version())[0])) < 0 {
			previous = row
		}
	}
	return previous
}

// A person must judge this list, so it is only logged.
func TestPortWhatIsNewSinceThePreviousRelease(t *testing.T) {
	slowtest.LongOnly(t, "it downloads another release of Go")
	previous := previousRelease()
	if previous == "" {
		return
	}
	ask := exec.Command("go", "env", "GOROOT")
	ask.Env = append(os.Environ(), "GOTOOLCHAIN="+previous, "GOROOT=")
	root, err := ask.Output()
	require.NoError(t, err)
	before, after := filepath.Join(strings.TrimSpace(string(root)), "src"), originals(t)
	require.NotEqual(t, before, after)
	lines := newSuspects(t, newLibrary(before, nil), newLibrary(after, nil), reviewed...)
	t.Logf("to review, in diff -ru %s %s:\n%s", before, after, strings.Join(lines, "\n"))
}

func TestOnlyNewSuspectsAreListed(t *testing.T) {
	dir := originals(t)
	added := []byte("package sync\nfunc (s *Shards) Add() { runtime_procPin(); harmless(); park(waitReasonShard) }")
	lines := newSuspects(t, newLibrary(dir, nil), newLibrary(dir, map[string][]byte{"sync/added.go": added}), "sync")
	want := []string{"sync: Shards.Add calls runtime_procPin", "sync: Shards.Add is exported", "sync: a goroutine can wait with waitReasonShard"}
	require.Equal(t, want, lines)
}
