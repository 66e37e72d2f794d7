//lint:file-ignore SA1019 The parser's resolution of names suffices here, and checking types would need all imports.

package zootest

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

// A check that relies on a variable which clients share sees nothing if they are processes, and a stand-in for a database then
// misleads them. No analysis finds every such variable, so each pass says that. Where the source shows one, a test that can stays in
// one process. In any other a warning names it, because go test hides the log of a pass.

// notShared returns that line of a pass, if the clients were processes.
func (h *goTest) notShared() []string {
	if !h.settings.Processes {
		return nil
	}
	h.warnOfUnshared()
	return []string{"Not shared: each client was a process, so no captured or package variable was shared between clients, or with a property or a checker."}
}

func (h *goTest) warnOfUnshared() {
	if !h.settings.Processes {
		return
	}
	c := capturesOf(h.program)
	names := c.changed
	if h.cause != nil { // nobody has said that the clients may each have their own
		names = sortedUnion(names, c.standIns)
	}
	if len(names) == 0 {
		return
	}
	const text = "the program changes %s, of which each client has its own copy; a check that relies on sharing that has seen nothing"
	w := regression.Warning(warnings.VariableNotShared, strings.Join(names, ", "), text, strings.Join(names, ", "))
	if h.scenario.IsSecondForm && h.cause == nil || c.areOfPackage(names) && h.wantsOwnPackageVariables() { // the first replays a plan
		w.Kind = warnings.PartlyTested
	}
	h.warn(w)
}

// wantsOwnPackageVariables reports whether the clients are processes so that each has its own, or no check can depend on them.
func (h *goTest) wantsOwnPackageVariables() bool {
	if h.cause == nil {
		return h.settings.Origin(processesSetting).Source == settings.Test
	}
	return h.cause.ofState || len(h.judges) == 0 && !hasAssertion(h.program)
}

// captures are the variables from outside a program that its source seems to change. The search follows the calls of functions in
// the same file.
type captures struct {
	changed  []string // by its own statements; sorted
	standIns []string // which it hands to functions or methods that change such values; sorted

	file     *ast.File // nil if the source cannot be read
	used     []*ast.Object
	searched []ast.Node
	// steps has the variables that are only counted, and whether also down. Others are in assigned.
	steps, assigned map[string]bool
}

func capturesOf(program func(*Process)) *captures {
	function, file, path := sourceOfProgram(program)
	c := &captures{file: file, steps: map[string]bool{}, assigned: map[string]bool{}}
	if function != nil {
		c.search(function)
		c.changed, c.standIns = sortedUnion(c.changed, nil), sortedUnion(standInsAmong(c.used, file, path), nil)
	}
	return c
}

func sortedUnion(a, b []string) []string {
	return slices.Compact(sorting.Sorted(slices.Values(slices.Concat(a, b))))
}

func (c *captures) areOfPackage(names []string) bool {
	return !slices.ContainsFunc(names, func(name string) bool { return c.file.Scope.Lookup(name) == nil })
}

// misleading returns the variables whose copies can make a correct program fail. That leaves out a count of the clients that are
// inside a section: with fewer of them, a check of it is only blind.
func (c *captures) misleading() []string {
	isGauge := func(name string) bool { return c.steps[name] && !c.assigned[name] }
	return slices.DeleteFunc(sortedUnion(c.changed, c.standIns), isGauge)
}

// noteChange takes a statement or a call that changes a variable.
func (c *captures) noteChange(name string, n ast.Node) {
	c.changed = append(c.changed, name)
	isStep, isDown := false, false
	switch n := n.(type) {
	case *ast.IncDecStmt:
		isStep, isDown = true, n.Tok == token.DEC
	case *ast.CallExpr:
		if method, ok := n.Fun.(*ast.SelectorExpr); ok && method.Sel.Name == "Add" && len(n.Args) == 1 {
			step := types.ExprString(n.Args[0])
			isStep, isDown = step == "1" || step == "-1", step == "-1"
		}
	}
	c.steps[name], c.assigned[name] = c.steps[name] || isDown, c.assigned[name] || !isStep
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
				c.noteChange(name, n)
			}
		}
		if name, isName := n.(*ast.Ident); isName {
			if _, declared := variableOf(name); declared != nil && !isInside(declared) {
				c.used = append(c.used, name.Obj)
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
