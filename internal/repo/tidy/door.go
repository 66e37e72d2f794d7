package tidy

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// A hunt asks for its runs as trials. Only its adapter knows the released pool, so no run can pass by the runner, which caches,
// counts, charges and stops them all.
var huntPackages = []string{"hunt", "hunt/regression"}

const (
	poolAdapter = "hunt/pool.go"
	poolType    = modulePrefix + "hunt/worker.Pool"
	requestType = modulePrefix + "hunt/worker.Request"
)

// checkDoor complains about each request, and each field or method of a pool. A pool may still be passed on.
func checkDoor(t *Typed) (all []Complaint) {
	for _, file := range t.Files {
		ast.Inspect(file, func(n ast.Node) bool {
			e, ok := n.(ast.Expr)
			if !ok || !t.usesPool(e) {
				return true
			}
			if at := t.Fset.Position(e.Pos()); at.Filename != poolAdapter {
				all = append(all, Complaint{at.String(), "door", types.ExprString(e) + " bypasses the runner: ask it for a trial"})
			}
			return false
		})
	}
	return all
}

func (t *Typed) usesPool(e ast.Expr) bool {
	isOf := func(name string) func(ast.Expr) bool {
		return func(e ast.Expr) bool {
			typ := t.Info.TypeOf(e)
			return typ != nil && strings.TrimPrefix(typ.String(), "*") == name
		}
	}
	switch e := e.(type) {
	case *ast.SelectorExpr:
		if isOf(poolType)(e.X) {
			return true
		}
	case *ast.CallExpr:
		if types.ExprString(e.Fun) == "private.Of" && slices.ContainsFunc(e.Args, isOf(poolType)) {
			return true
		}
	}
	return isOf(requestType)(e)
}
