package tidy

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// judgePackage alone may remove a finding or change its class. All other code only adds findings and checks.
const judgePackage = "scenarios/internal/judge"

// findingWriters has the exceptions, by file. None of them can make a run with a violation pass.
var findingWriters = map[string]string{
	"history/outcome/limits.go":                  "released methods, which leave a run undecided or take that back",
	"checkers/inconclusive.go":                   "a released checker, which is undecided where the one in it fails",
	"scenarios/internal/driver/recovery.go":      "the same for a call that has never worked",
	"scenarios/internal/crosscheck/witness.go":   "counts what ZooKeeper does not promise, which is no violation",
	"scenarios/internal/runchecks/aborts.go":     "gives a new finding its class",
	"scenarios/internal/runchecks/known_loss.go": "joins the findings that have one signature in an old plan",
	"scenarios/internal/onapache/logger.go":      "lists a check without findings as not checked, if it had no log to read",
	"scenarios/run.go":                           "Recheck begins anew from the history",
}

// checkFindings complains about each assignment that can remove a finding or a line of the ledger, or change a class.
func checkFindings(t *Typed) (all []Complaint) {
	for _, file := range t.Files {
		ast.Inspect(file, func(n ast.Node) bool {
			assign, ok := n.(*ast.AssignStmt)
			for i := 0; ok && i < len(assign.Lhs); i++ {
				target, at := assign.Lhs[i], t.Fset.Position(assign.Pos())
				if t.holdsFindings(target) && !onlyAdds(target, assign.Rhs[min(i, len(assign.Rhs)-1)]) && findingWriters[at.Filename] == "" {
					all = append(all, Complaint{at.String(), "findings", "only the judge may overwrite " + types.ExprString(target) + ": add a row to its table"})
				}
			}
			return true
		})
	}
	return all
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
