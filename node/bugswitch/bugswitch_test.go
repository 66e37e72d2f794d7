package bugswitch

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"

	"github.com/stretchr/testify/require"
)

const sample = `package p
func Run() {
	if x && on.Has(bugs.A) { dead(); helper(); shared() } else { live() }
	if x || on.Has(bugs.A) { live() } else { live() }
	if !on.Has(bugs.A) { live() } else if y { dead() }
	if members.Has(id) { live() }
	switch {
	case on.Has(bugs.A) || on.Has(bugs.B): dead()
	case on.Has(bugs.A), x: live()
	default: live(); shared()
	}
	if x || !on.Has(bugs.A) { live(); return }
	dead()
}
func helper() { dead(); nested() }
func nested() { dead() }
func shared() { live() }
func unused() { live() }
`

func TestCodeThatNeedsABugIsDead(t *testing.T) {
	t.Parallel()
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "p.go", sample, 0)
	require.NoError(t, err)
	code, checked := Find([]*ast.File{file}), 0
	ast.Inspect(file, func(n ast.Node) bool {
		if name, ok := n.(*ast.Ident); ok && (name.Name == "dead" || name.Name == "live") {
			checked++
			require.Equal(t, name.Name == "dead", code.Ends(name.End()), "%v", fset.Position(name.Pos()))
		}
		return true
	})
	require.Equal(t, 16, checked)
}
