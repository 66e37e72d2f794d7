package overlay

import (
	"flag"
	"fmt"
	"go/version"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// The tests named TestPort examine the release that runs them, and need no build of tier B. Each reports all its
// problems, so that a new release can be ported in one go. make overlay runs them first.

var rewrite = flag.Bool("rewrite", false, "make the build constraints follow releases.txt")

const repository = "../../.."

// patchWhatFits applies the edits that fit, and describes the others.
func patchWhatFits(dir string) (files map[string][]byte, misfits []string) {
	files = additions()
	for _, e := range edits() {
		if err := e.applyTo(files, dir); err != nil {
			misfits = append(misfits, fmt.Sprintf("%s: %v", e[0].file, err))
		}
	}
	return files, misfits
}

func typeErrors(t *testing.T, l *library, packages ...string) []string {
	t.Helper()
	for _, pkg := range packages {
		_, err := l.Import(pkg)
		require.NoError(t, err)
	}
	return l.errors
}

func report(t *testing.T, what string, problems []string) {
	t.Helper()
	if len(problems) > 0 {
		t.Errorf("%s on %s:\n%s", what, runtime.Version(), strings.Join(problems, "\n"))
	}
}

func TestPortEveryEditFits(t *testing.T) {
	files, misfits := patchWhatFits(originals(t))
	report(t, "edits that do not fit", misfits)
	require.Greater(t, len(files), len(additions()))
}

func TestPortTheChangedPackagesTypeCheck(t *testing.T) {
	slowtest.Mark(t)
	dir := originals(t)
	files, _ := patchWhatFits(dir)
	report(t, "errors in the patched files", typeErrors(t, newLibrary(dir, files), changedPackages()...))
}

func TestAnErrorDoesNotHideThoseOfImporters(t *testing.T) {
	l := newLibrary(originals(t), map[string][]byte{
		"unicode/utf8/added.go": []byte("package utf8\nfunc added() { gone() }"),
		"internal/bytealg/a.go": []byte("//go:build ignore\npackage bytealg\nvar _ = ignored"),
		"path/added.go":         []byte("package path\nfunc added() { renamed() }"),
	})
	want := []string{"unicode/utf8/added.go:2:16: undefined: gone", "path/added.go:2:16: undefined: renamed"}
	require.Equal(t, want, typeErrors(t, l, "path"))
}

// constrained are the packages that read the stock runtime's memory, and so must not be built with a later Go than
// the last tested one.
var constrained = []string{"sim/internal/bubbleclock", "hunt/codecov"}

var releaseConstraint = regexp.MustCompile(`(\A//go:build !?|firstUntested = ")go1\.\d+`)

func TestPortTheBuildConstraintsFollowTheTable(t *testing.T) {
	minor, err := strconv.Atoi(strings.TrimPrefix(version.Lang(tested[len(tested)-1]), "go1."))
	require.NoError(t, err)
	for _, pkg := range constrained {
		files, err := filepath.Glob(filepath.Join(repository, pkg, "*.go"))
		require.NoError(t, err)
		found := false
		for _, file := range files {
			source, err := os.ReadFile(file)
			require.NoError(t, err)
			found = found || releaseConstraint.Match(source)
			switch want := releaseConstraint.ReplaceAllString(string(source), fmt.Sprint("${1}go1.", minor+1)); {
			case want == string(source):
			case *rewrite:
				require.NoError(t, os.WriteFile(file, []byte(want), 0o666))
			default:
				t.Errorf("%s does not follow releases.txt: run go test ./sim/exact/overlay -run Constraints -rewrite", file)
			}
		}
		require.True(t, found, "%s has no constraint on the release", pkg)
	}
}
