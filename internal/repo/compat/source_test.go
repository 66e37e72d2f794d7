package compat

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/packages"
)

// fromSource makes go/packages type-check dependencies from source, so that it compiles nothing.
const fromSource = packages.NeedName | packages.NeedTypes | packages.NeedSyntax | packages.NeedImports | packages.NeedDeps

func parse(fset *token.FileSet, name string, source []byte) (*ast.File, error) {
	return parser.ParseFile(fset, name, source, parser.SkipObjectResolution)
}

// parseDeclarations replaces each function body, where most of the work is, with an empty loop, which suits any signature.
func parseDeclarations(fset *token.FileSet, name string, source []byte) (*ast.File, error) {
	f, err := parse(fset, name, source)
	if err != nil {
		return nil, err
	}
	for _, d := range f.Decls {
		if fn, ok := d.(*ast.FuncDecl); ok && fn.Body != nil {
			fn.Body.List = []ast.Stmt{&ast.ForStmt{Body: &ast.BlockStmt{}}}
		}
	}
	return f, nil
}

// moduleWith returns the directory of a module that has one package with these declarations.
func moduleWith(t *testing.T, declarations string) string {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go.mod"), []byte("module "+modulePath+"\ngo 1.25\n"), 0o666))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "p.go"), []byte("package p\n"+declarations), 0o666))
	return dir
}
