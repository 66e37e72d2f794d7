package usertest

import (
	"cmp"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// only takes all tests but one out of a file, and the imports that nobody else needs. Names says how the packages at import paths
// are called.
func only(source []byte, keep string, names map[string]string) ([]byte, error) {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "", source, parser.ParseComments)
	if err != nil {
		return nil, err
	}
	var cuts []span
	used := map[string]bool{}
	for _, d := range file.Decls {
		if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil && isTest(f.Name.Name) && f.Name.Name != keep {
			cuts = append(cuts, spanOf(set, f.Doc, f))
			continue
		}
		ast.Inspect(d, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok {
				if x, ok := s.X.(*ast.Ident); ok {
					used[x.Name] = true
				}
			}
			return true
		})
	}
	for _, i := range file.Imports {
		if at, err := strconv.Unquote(i.Path.Value); err == nil && !needed(i, at, names, used) {
			cuts = append(cuts, spanOf(set, i.Doc, i))
		}
	}
	sorting.Func(cuts, func(a, b span) int { return cmp.Compare(b.from, a.from) })
	for _, c := range cuts {
		source = slices.Delete(source, c.from, c.to)
	}
	return format.Source(source)
}

func isTest(name string) bool {
	for _, kind := range []string{"Test", "Benchmark", "Fuzz", "Example"} {
		if rest, ok := strings.CutPrefix(name, kind); ok && name != "TestMain" && (rest == "" || rest[0] < 'a' || rest[0] > 'z') {
			return true
		}
	}
	return false
}

func needed(i *ast.ImportSpec, at string, names map[string]string, used map[string]bool) bool {
	if i.Name != nil {
		return i.Name.Name == "_" || i.Name.Name == "." || used[i.Name.Name]
	}
	return used[cmp.Or(names[at], path.Base(at))]
}

// span is a part of a file.
type span struct{ from, to int }

func spanOf(set *token.FileSet, doc *ast.CommentGroup, n ast.Node) span {
	from := n.Pos()
	if doc != nil {
		from = doc.Pos()
	}
	return span{set.Position(from).Offset, set.Position(n.End()).Offset}
}
