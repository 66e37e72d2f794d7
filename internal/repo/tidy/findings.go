package tidy

import (
	"go/ast"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// judgePackage alone may remove a finding or change its class. All other code only adds findings and checks.
const judgePackage = "checkers/judge"

// releasedWriters are the released functions that do so too, each with the declaration that does the writing.
// They must stay where users import them, so they count as parts of the judge: nobody else may call them.
var releasedWriters = map[string]string{
	setAside: setAside,
}

const (
	setAside = "(*" + modulePrefix + "history/outcome.Outcome).SetAside"
)

// checkFindings complains about each assignment that can remove a finding or a line of the ledger, or change a class, and about
// each use of a released function that does.
func checkFindings(t *Typed) (all []Complaint) {
	complain := func(n ast.Node, what string) {
		all = append(all, Complaint{t.Fset.Position(n.Pos()).String(), "findings", "only the judge may " + what + ": add a row to its table"})
	}
	for _, file := range t.Files {
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				return !slices.Contains(slices.Collect(maps.Values(releasedWriters)), fullName(t.Info.Defs[n.Name]))
			case *ast.Ident:
				if releasedWriters[fullName(t.Info.Uses[n])] != "" {
					complain(n, "call "+n.Name)
				}
			case *ast.AssignStmt:
				for i, target := range n.Lhs {
					if t.holdsFindings(target) && !onlyAdds(target, n.Rhs[min(i, len(n.Rhs)-1)]) {
						complain(n, "overwrite "+types.ExprString(target))
					}
				}
			}
			return true
		})
	}
	return all
}

// fullName is empty for anything but a function.
func fullName(o types.Object) string {
	if f, ok := o.(*types.Func); ok {
		return f.FullName()
	}
	return ""
}

func (t *Typed) holdsFindings(e ast.Expr) bool {
	if element, ok := e.(*ast.IndexExpr); ok {
		e = element.X
	}
	field, ok := e.(*ast.SelectorExpr)
	if !ok || !slices.Contains([]string{"Checks", "Findings", "Ledger", "Class"}, field.Sel.Name) {
		return false
	}
	used := t.Info.Uses[field.Sel]
	return used != nil && strings.HasSuffix(used.Pkg().Path(), "history/outcome")
}

// onlyAdds reports whether a value has all the elements of the list to which it is assigned.
func onlyAdds(list, value ast.Expr) bool {
	call, ok := value.(*ast.CallExpr)
	keeps := ok && slices.Contains([]string{"append", "slices.Insert", "slices.Clone"}, types.ExprString(call.Fun))
	return keeps && types.ExprString(call.Args[0]) == types.ExprString(list)
}
