package tidy

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// judgePackage alone may remove a finding, change its class, or set the verdict of a run. All other code only adds findings and checks.
const judgePackage = "checkers/judge"

// checkFindings complains about each assignment that can remove a finding or a line of the ledger, or change a class or a verdict.
func checkFindings(t *Typed) (all []Complaint) {
	complain := func(n ast.Node, what string) {
		all = append(all, Complaint{t.Fset.Position(n.Pos()).String(), "findings", "only the judge may " + what + ": add a row to its table"})
	}
	for _, file := range t.Files {
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.AssignStmt:
				for i, target := range n.Lhs {
					if t.isOfRun(target, "Verdict") || t.holdsFindings(target) && !onlyAdds(target, n.Rhs[min(i, len(n.Rhs)-1)]) {
						complain(n, "overwrite "+types.ExprString(target))
					}
				}
			case *ast.CallExpr:
				if t.isOfRun(n.Fun, "Settle") {
					complain(n, "settle a run")
				}
			}
			return true
		})
	}
	return all
}

// isOfRun reports whether an expression selects a field or a method of an outcome, from outside its package.
func (t *Typed) isOfRun(e ast.Expr, name string) bool {
	selector, ok := e.(*ast.SelectorExpr)
	if !ok || selector.Sel.Name != name || t.Files[0].Name.Name == "outcome" {
		return false
	}
	receiver := t.Info.TypeOf(selector.X)
	return receiver != nil && strings.HasSuffix(receiver.String(), "history/outcome.Outcome")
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
