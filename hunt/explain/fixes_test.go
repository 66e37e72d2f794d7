package explain

import (
	"bytes"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/recipes/naive"
)

var rewrite = flag.Bool("rewrite", false, "regenerate fixes.txt")

// isMistake matches the doc comment of a naive recipe.
var isMistake = regexp.MustCompile(`^\w+ is (B\d+[a-z]?)( in a queue)?: `)

// The diff of each naive recipe is generated from real code. The two versions share almost no lines, so it shows one whole
// after the other.
func TestTheFixesAreThoseOfTheSources(t *testing.T) {
	text, err := os.ReadFile("cures.txt")
	require.NoError(t, err)
	cures := map[string][]string{}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); words[0] != "#" {
			cures[words[0]] = words[1:]
		}
	}
	wrong, right := declared(t, "recipes/naive"), declared(t, "recipes")
	var b strings.Builder
	for _, m := range naive.Catalogue() {
		if m.ID == "B71" {
			continue // it has no code of its own: it uses the recipe, without a time to settle
		}
		require.NotEmpty(t, cures[m.ID], "cures.txt says nothing of %s", m.ID)
		var before, after []*declaration
		for _, name := range wrong.mistaken(m.ID) {
			before = append(before, wrong[name])
		}
		require.NotEmpty(t, before, "nothing says that it is %s", m.ID)
		for _, name := range cures[m.ID] {
			require.Contains(t, right, name, "cures.txt, %s", m.ID)
			after = append(after, right[name])
		}
		fmt.Fprintf(&b, "=== %s\n--- %s\n+++ %s\n%s%s", m.ID, before[0].file, after[0].file, marked("-", before), marked("+", after))
	}
	if *rewrite {
		require.NoError(t, os.WriteFile("fixes.txt", []byte(b.String()), 0o644))
	}
	got, err := os.ReadFile("fixes.txt")
	require.NoError(t, err)
	require.Equal(t, b.String(), string(got), "after a change of recipes: go test ./hunt/explain -run Sources -rewrite")
}

// declaration is a type, a function or a method, as it stands in its file.
type declaration struct {
	file, source, about string
	calls               []string // what it uses of the same file
}

// declarations are those of a package by name; methods are Type.Method.
type declarations map[string]*declaration

// declared parses a package. It leaves comments out of the code, since the explanation beside a diff replaces them.
func declared(t *testing.T, dir string) declarations {
	files, err := filepath.Glob(filepath.Join("../..", dir, "*.go"))
	require.NoError(t, err)
	all, fset := declarations{}, token.NewFileSet()
	for _, name := range files {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		source, err := os.ReadFile(name)
		require.NoError(t, err)
		file, err := parser.ParseFile(fset, name, source, parser.ParseComments)
		require.NoError(t, err)
		for _, d := range file.Decls {
			if id, doc := named(d); id != "" {
				code := withoutComments(source, fset.File(d.Pos()), d, file.Comments)
				all[id] = &declaration{file: path.Join(dir, filepath.Base(name)), source: code, about: doc.Text(), calls: calls(d)}
			}
		}
	}
	return all
}

func withoutComments(source []byte, file *token.File, d ast.Decl, comments []*ast.CommentGroup) string {
	var code []byte
	from := d.Pos()
	for _, c := range comments {
		if d.Pos() < c.Pos() && c.End() < d.End() {
			code = append(code, bytes.TrimRight(source[file.Offset(from):file.Offset(c.Pos())], " \t\n")...)
			from = c.End()
		}
	}
	return string(append(code, source[file.Offset(from):file.Offset(d.End())]...))
}

// calls returns the functions of its own file that a declaration uses.
func calls(d ast.Decl) (names []string) {
	ast.Inspect(d, func(n ast.Node) bool {
		if use, ok := n.(*ast.Ident); ok && use.Obj != nil && use.Obj.Kind == ast.Fun {
			names = append(names, use.Name)
		}
		return true
	})
	return names
}

func named(d ast.Decl) (name string, doc *ast.CommentGroup) {
	switch d := d.(type) {
	case *ast.GenDecl:
		if spec, ok := d.Specs[0].(*ast.TypeSpec); ok && len(d.Specs) == 1 {
			return spec.Name.Name, d.Doc
		}
	case *ast.FuncDecl:
		if d.Recv == nil {
			return d.Name.Name, d.Doc
		}
		of := d.Recv.List[0].Type
		if star, ok := of.(*ast.StarExpr); ok {
			of = star.X
		}
		return of.(*ast.Ident).Name + "." + d.Name.Name, d.Doc
	}
	return "", nil
}

// mistaken names the code of a mistake: the function that says that it is one, or the methods of the type that does,
// and what they call in the same file. How it is made says nothing.
func (all declarations) mistaken(id string) (names []string) {
	for name, d := range all {
		m := isMistake.FindStringSubmatch(d.about)
		if m == nil || m[1] != id && !(m[2] != "" && id == "B04b") || m[2] != "" && id != "B04b" {
			continue
		}
		for method := range all {
			if strings.HasPrefix(method, name+".") {
				names = append(names, method)
			}
		}
		if names == nil {
			names = []string{name}
		}
	}
	slices.Sort(names)
	for i := 0; i < len(names); i++ {
		for _, used := range all[names[i]].calls {
			if helper := all[used]; helper != nil && helper.file == all[names[i]].file && !slices.Contains(names, used) && !strings.HasPrefix(used, "New") {
				names = append(names, used)
			}
		}
	}
	return names
}

func marked(with string, all []*declaration) string {
	var b strings.Builder
	for i, d := range all {
		if i > 0 {
			b.WriteString(with + "\n")
		}
		for line := range strings.SplitSeq(d.source, "\n") {
			b.WriteString(with + line + "\n")
		}
	}
	return b.String()
}
