package overlay

import (
	"bytes"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// library reads and type-checks a standard library for linux/amd64. Unlike the compiler, it goes on to the importers
// of a package that has errors.
type library struct {
	dir      string            // GOROOT/src
	changed  map[string][]byte // replaces or adds to the files of dir
	fset     *token.FileSet
	packages map[string]*types.Package
	errors   []string
}

var amd64 = types.SizesFor("gc", "amd64")

func newLibrary(dir string, changed map[string][]byte) *library {
	return &library{dir: dir, changed: changed, fset: token.NewFileSet(), packages: map[string]*types.Package{"unsafe": types.Unsafe}}
}

// read takes a path below GOROOT/src.
func (l *library) read(file string) ([]byte, error) {
	if source, ok := l.changed[file]; ok {
		return source, nil
	}
	return os.ReadFile(filepath.Join(l.dir, file))
}

// changedIn returns the names of a package's changed files.
func (l *library) changedIn(pkg string) (names []string) {
	for file := range l.changed {
		if path.Dir(file) == pkg {
			names = append(names, path.Base(file))
		}
	}
	return names
}

// sourcesOf returns the paths of the files that a build of the package compiles.
func (l *library) sourcesOf(pkg string) (files []string, err error) {
	entries, err := os.ReadDir(filepath.Join(l.dir, pkg))
	if err != nil {
		return nil, err
	}
	names := l.changedIn(pkg)
	for _, e := range entries {
		names = append(names, e.Name())
	}
	slices.Sort(names)
	context := build.Default
	context.GOOS, context.GOARCH, context.CgoEnabled, context.JoinPath = "linux", "amd64", false, path.Join
	context.OpenFile = func(file string) (io.ReadCloser, error) {
		source, err := l.read(file)
		return io.NopCloser(bytes.NewReader(source)), err
	}
	for _, name := range slices.Compact(names) {
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			continue
		}
		if matches, err := context.MatchFile(pkg, name); err != nil {
			return nil, err
		} else if matches {
			files = append(files, path.Join(pkg, name))
		}
	}
	return files, nil
}

func (l *library) parse(pkg string) (files []*ast.File, err error) {
	names, err := l.sourcesOf(pkg)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		source, err := l.read(name)
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(l.fset, name, source, parser.SkipObjectResolution|parser.ParseComments)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	return files, nil
}

// Import implements types.Importer. It checks the bodies of functions only in changed packages.
func (l *library) Import(pkg string) (*types.Package, error) {
	if strings.HasPrefix(pkg, "golang.org/") {
		pkg = "vendor/" + pkg
	}
	if known := l.packages[pkg]; known != nil {
		return known, nil
	}
	files, err := l.parse(pkg)
	if err != nil {
		return nil, err
	}
	config := types.Config{
		Importer: l, Sizes: amd64, IgnoreFuncBodies: len(l.changedIn(pkg)) == 0,
		Error: func(err error) { l.errors = append(l.errors, err.Error()) },
	}
	l.packages[pkg], _ = config.Check(pkg, l.fset, files, nil) // l.errors has them all
	return l.packages[pkg], nil
}
