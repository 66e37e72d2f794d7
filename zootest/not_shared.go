//lint:file-ignore SA1019 The parser's resolution of names suffices for a warning, and go/types would need all imports.

package zootest

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// A check that relies on a variable which clients share sees nothing if they are processes. No analysis finds every such
// variable, so each pass says that. Where the source shows one, a warning names it, because go test hides the log of a pass.

// notShared returns that line of a pass, if the clients were processes.
func (h *goTest) notShared() []string {
	if !h.settings.Processes {
		return nil
	}
	if names, areOfPackage := changedCaptures(h.program); len(names) > 0 {
		const text = "the program changes %s, of which each client has its own copy; a check that relies on sharing that has seen nothing"
		w := regression.Warning(warnings.VariableNotShared, strings.Join(names, ", "), text, strings.Join(names, ", "))
		// A test asks for processes so that each client has its own package variables. One that has not chosen them is not to blame.
		if h.second != nil || areOfPackage && h.settings.Origin(processesSetting).Source == settings.Test {
			w.Kind = warnings.PartlyTested
		}
		h.warn(w)
	}
	return []string{"Not shared: each client was a process, so no captured or package variable was shared between clients, or with a property or a checker."}
}

// changedCaptures returns the variables from outside a function that its source seems to change. It follows the calls of
// functions in the same file. It also reports whether all are package variables.
func changedCaptures(program func(*Process)) (names []string, areOfPackage bool) {
	function, file := sourceOfProgram(program)
	if function == nil {
		return nil, false
	}
	var c captures
	c.search(function)
	slices.Sort(c.names)
	names = slices.Compact(c.names)
	return names, !slices.ContainsFunc(names, func(name string) bool { return file.Scope.Lookup(name) == nil })
}

type captures struct {
	names    []string
	searched []ast.Node
}

func (c *captures) search(function ast.Node) {
	if slices.Contains(c.searched, function) {
		return
	}
	c.searched = append(c.searched, function)
	isInside := func(declared ast.Node) bool {
		return slices.ContainsFunc(c.searched, func(f ast.Node) bool { return f.Pos() <= declared.Pos() && declared.End() <= f.End() })
	}
	for n := range ast.Preorder(function) {
		for _, e := range changedBy(n) {
			if name, declared := variableOf(e); declared != nil && !isInside(declared) {
				c.names = append(c.names, name)
			}
		}
		if call, isCall := n.(*ast.CallExpr); isCall {
			if called := functionNamedBy(call.Fun); called != nil && !isInside(called) {
				c.search(called)
			}
		}
	}
}

// mutators are the methods by which the types of sync and sync/atomic change.
var mutators = []string{"Add", "Store", "Swap", "CompareAndSwap", "LoadOrStore", "LoadAndDelete", "Delete", "Lock", "TryLock", "Do", "Done"}

// changedBy returns the expressions that a statement or a call writes to, or takes the address of.
func changedBy(n ast.Node) []ast.Expr {
	switch n := n.(type) {
	case *ast.AssignStmt:
		return n.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{n.X}
	case *ast.SendStmt:
		return []ast.Expr{n.Chan}
	case *ast.UnaryExpr:
		if n.Op == token.AND {
			return []ast.Expr{n.X}
		}
	case *ast.CallExpr:
		if method, ok := n.Fun.(*ast.SelectorExpr); ok && slices.Contains(mutators, method.Sel.Name) {
			return []ast.Expr{method.X}
		}
		if builtIn, ok := n.Fun.(*ast.Ident); ok && slices.Contains([]string{"close", "delete", "clear"}, builtIn.Name) && len(n.Args) > 0 {
			return n.Args[:1]
		}
	}
	return nil
}

// variableOf returns the variable of which an expression is a part, if the file declares that.
func variableOf(e ast.Expr) (name string, declared ast.Node) {
	switch e := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		return variableOf(e.X)
	case *ast.IndexExpr:
		return variableOf(e.X)
	case *ast.StarExpr:
		return variableOf(e.X)
	case *ast.Ident:
		if e.Obj != nil && e.Obj.Kind == ast.Var {
			declared, _ = e.Obj.Decl.(ast.Node)
		}
		return e.Name, declared
	}
	return "", nil
}

// functionNamedBy returns the declared function, or the literal in a variable, that a name stands for, or nil.
func functionNamedBy(e ast.Expr) ast.Node {
	name, isName := e.(*ast.Ident)
	if !isName || name.Obj == nil {
		return nil
	}
	switch declared := name.Obj.Decl.(type) {
	case *ast.FuncDecl:
		return declared
	case *ast.AssignStmt:
		if literal, ok := declared.Rhs[0].(*ast.FuncLit); ok && len(declared.Lhs) == 1 {
			return literal
		}
	}
	return nil
}
