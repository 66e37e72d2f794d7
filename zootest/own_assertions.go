package zootest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"
	"regexp"
	"runtime"
	"slices"
)

var (
	failingCall   = regexp.MustCompile(`^tb?\.(Errorf?|Fatalf?|Fail|FailNow)$`)
	comparingCall = regexp.MustCompile(`^(assert|require)\.(Not)?(Equal|True|False|Len|Empty|Contains|ElementsMatch|Less|Greater)`)
	errorName     = regexp.MustCompile(`^(err|errors|nil|ok)$|Err`)
)

// hasAssertion reports whether a program's own function checks a result, beyond that a call has succeeded. An assertion that
// holds leaves no trace in a run, so this reads the source. In doubt it is false.
func hasAssertion(program func(*Process)) bool {
	function, _, _ := sourceOfProgram(program)
	return function != nil && containsNode(function, isAssertion)
}

// sourceOfProgram returns the declaration or the literal of a function with its file, or nil if that cannot be read.
func sourceOfProgram(program func(*Process)) (_ ast.Node, _ *ast.File, path string) {
	f := runtime.FuncForPC(reflect.ValueOf(program).Pointer())
	if f == nil {
		return nil, nil, ""
	}
	name, line := f.FileLine(f.Entry())
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, nil, 0)
	if err != nil {
		return nil, nil, ""
	}
	for n := range ast.Preorder(file) {
		switch n.(type) {
		case *ast.FuncLit, *ast.FuncDecl:
			if positions.Position(n.Pos()).Line == line {
				return n, file, name
			}
		}
	}
	return nil, nil, ""
}

func isAssertion(n ast.Node) bool {
	if branch, ok := n.(*ast.IfStmt); ok {
		return testsResult(branch.Cond) && slices.ContainsFunc(branch.Body.List, func(s ast.Stmt) bool { return callsWithoutError(s, failingCall) })
	}
	return callsWithoutError(n, comparingCall)
}

// testsResult reports whether a condition has a term that is not about an error, and can hold when there is no error.
func testsResult(condition ast.Expr) bool {
	both, ok := ast.Unparen(condition).(*ast.BinaryExpr)
	if !ok || both.Op != token.LAND && both.Op != token.LOR {
		return !containsNode(condition, namesError)
	}
	needsError := func(n ast.Node) bool {
		comparison, ok := n.(*ast.BinaryExpr)
		return ok && comparison.Op == token.NEQ && namesError(comparison.Y)
	}
	if both.Op == token.LAND && containsNode(both, needsError) {
		return false
	}
	return testsResult(both.X) || testsResult(both.Y)
}

// callsWithoutError reports whether a statement calls one of some functions, and passes it no error.
func callsWithoutError(n ast.Node, functions *regexp.Regexp) bool {
	statement, ok := n.(*ast.ExprStmt)
	if !ok {
		return false
	}
	call, ok := statement.X.(*ast.CallExpr)
	return ok && functions.MatchString(qualifiedName(call.Fun)) &&
		!slices.ContainsFunc(call.Args, func(argument ast.Expr) bool { return containsNode(argument, namesError) })
}

// qualifiedName returns one such as "t.Error", or "" for any other expression.
func qualifiedName(e ast.Expr) string {
	if selector, ok := e.(*ast.SelectorExpr); ok {
		if owner, ok := selector.X.(*ast.Ident); ok {
			return owner.Name + "." + selector.Sel.Name
		}
	}
	return ""
}

func namesError(n ast.Node) bool {
	name, ok := n.(*ast.Ident)
	return ok && errorName.MatchString(name.Name)
}

func containsNode(root ast.Node, is func(ast.Node) bool) bool {
	return slices.ContainsFunc(slices.Collect(ast.Preorder(root)), is)
}
