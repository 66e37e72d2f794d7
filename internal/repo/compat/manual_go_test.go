package compat

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"
)

// api has the packages of a tree and their dependencies, by import path.
type api map[string]*types.Package

// loadAPI type-checks the declarations of a tree. It compiles nothing.
func loadAPI(t *testing.T, tree string) api {
	loaded, err := packages.Load(&packages.Config{
		Dir: tree, Mode: fromSource, ParseFile: parseDeclarations, Env: append(os.Environ(), "CGO_ENABLED=0"),
	}, "./...")
	require.NoError(t, err)
	all := api{}
	for p := range packages.Postorder(loaded) {
		all[p.PkgPath] = p.Types
	}
	return all
}

func (a api) Import(path string) (*types.Package, error) {
	if a[path] == nil {
		return nil, fmt.Errorf("there is no package %s", path)
	}
	return a[path], nil
}

var lastTwoWords = regexp.MustCompile(`\w+\.\w+$`)

// breaksInGo lists new type errors of the manual's programs, and the names that it shows whose declarations have changed.
// It leaves out a name that the changelog has with its package or type.
func (m manual) breaksInGo(before, now api, changelog string) (all []string) {
	for _, program := range m.programs {
		if known := before.errorsOf(program); len(now.errorsOf(program)) > len(known) { // some blocks call the reader's own code
			all = append(all, now.errorsOf(program)...)
		}
	}
	was, is := m.shownOf(before), m.shownOf(now)
	for _, name := range slices.Sorted(maps.Keys(was)) {
		if is[name] != was[name] && !strings.Contains(changelog, "`"+lastTwoWords.FindString(name)+"`") {
			all = append(all, fmt.Sprintf("%s was %s, and is %s", name, was[name], is[name]))
		}
	}
	return all
}

func (a api) errorsOf(program string) (all []string) {
	fset := token.NewFileSet()
	file, err := parse(fset, "block.go", []byte(program))
	if err != nil {
		return []string{err.Error()}
	}
	config := types.Config{Importer: a, Error: func(err error) { all = append(all, err.Error()) }}
	config.Check("block", fset, []*ast.File{file}, nil) // Error gets all errors
	return all
}

// shownOf returns the type of each name that the manual shows. In a package whose import path it shows, the word is enough.
// Any other name must be qualified. The fields and methods of a shown type count by their words.
func (m manual) shownOf(a api) map[string]string {
	qualified := map[string]bool{}
	for _, name := range regexp.MustCompile(`\w+\.[A-Z]\w*`).FindAllString(m.code, -1) {
		qualified[name] = true
	}
	shown := map[string]string{}
	for path, p := range a {
		if !strings.HasPrefix(path, modulePath) || strings.Contains(path, "/internal/") {
			continue
		}
		imported := strings.Contains(m.code, `"`+path+`"`)
		if !imported && strings.Contains(m.code, "/"+p.Name()+`"`) { // the manual means another package of that name
			continue
		}
		for _, name := range p.Scope().Names() {
			if object := p.Scope().Lookup(name); object.Exported() && (qualified[p.Name()+"."+name] || imported && m.words[name]) {
				m.describe(shown, path+"."+name, object)
			}
		}
	}
	return shown
}

func (m manual) describe(shown map[string]string, name string, object types.Object) {
	if _, isType := object.(*types.TypeName); !isType {
		shown[name] = shapeOf(object.Type())
		return
	}
	shown[name] = "a type"
	for word := range m.words {
		if !token.IsExported(word) {
			continue
		}
		if member, _, _ := types.LookupFieldOrMethod(object.Type(), true, nil, word); member != nil {
			shown[name+"."+word] = shapeOf(member.Type())
		}
	}
}

var parameterName = regexp.MustCompile(`([(]|, )\w+ `)

// shapeOf leaves out what a caller does not write: the names of parameters, and the packages of types that it only passes on.
func shapeOf(typ types.Type) string {
	return parameterName.ReplaceAllString(types.TypeString(typ, func(*types.Package) string { return "" }), "$1")
}
