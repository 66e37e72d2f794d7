//lint:file-ignore SA1019 The parser's resolution of names suffices here, and checking types would need all imports.

package zootest

import (
	"go/ast"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/reports"
)

// warnOfLateAssertions is for a test that checks, after Hunt, a variable that its program changes. Programs run in workers, so
// the test's own copy keeps its first value.
func (h *goTest) warnOfLateAssertions() {
	if h.program == nil {
		return
	}
	if names := strings.Join(capturesOf(h.program).assertedAfterHunt(), ", "); names != "" {
		h.warn(reports.Warning{Warning: history.Warning{
			Kind: warnings.VariableNotShared, Subject: "after Hunt",
			Message: "the test checks " + names + " after Hunt, but programs run in other processes, and change only their own copy",
			Remedy:  "assert inside the program, or in a t.Cleanup that it registers",
		}})
	}
}

// assertedAfterHunt returns the changed variables that a later statement asserts on, in the block whose statement has the program.
func (c *captures) assertedAfterHunt() (names []string) {
	if len(c.changed) == 0 {
		return nil
	}
	for n := range ast.Preorder(c.file) {
		block, isBlock := n.(*ast.BlockStmt)
		if !isBlock {
			continue
		}
		i := slices.IndexFunc(block.List, c.huntsProgram)
		if i < 0 {
			continue
		}
		for _, statement := range block.List[i+1:] {
			names = append(names, c.changedAmong(assertedBy(statement))...)
		}
	}
	return sortedUnion(names, nil)
}

// huntsProgram reports whether a statement is a call of Hunt with the program, or with its name.
func (c *captures) huntsProgram(statement ast.Stmt) bool {
	expression, isExpression := statement.(*ast.ExprStmt)
	if !isExpression {
		return false
	}
	call, isCall := expression.X.(*ast.CallExpr)
	return isCall && containsName(call.Fun, map[string]bool{"Hunt": true}) && slices.ContainsFunc(call.Args, func(argument ast.Expr) bool {
		return argument == c.searched[0] || functionNamedBy(argument) == c.searched[0]
	})
}

// assertedBy returns the part of a statement that decides whether it fails the test, or nil.
func assertedBy(statement ast.Stmt) ast.Node {
	switch s := statement.(type) {
	case *ast.IfStmt:
		if containsNode(s.Body, func(n ast.Node) bool { return calls(n, failingCall.MatchString) }) {
			return &ast.IfStmt{Init: s.Init, Cond: s.Cond, Body: &ast.BlockStmt{}}
		}
	case *ast.ExprStmt:
		isOfTestify := func(name string) bool {
			return strings.HasPrefix(name, "assert.") || strings.HasPrefix(name, "require.")
		}
		if calls(s.X, isOfTestify) {
			return s
		}
	}
	return nil
}

func calls(n ast.Node, isFunction func(name string) bool) bool {
	call, isCall := n.(*ast.CallExpr)
	return isCall && isFunction(qualifiedName(call.Fun))
}

func (c *captures) changedAmong(root ast.Node) (names []string) {
	if root == nil {
		return nil
	}
	for n := range ast.Preorder(root) {
		if name, isName := n.(*ast.Ident); isName && slices.Contains(c.changed, name.Name) && slices.Contains(c.used, name.Obj) {
			names = append(names, name.Name)
		}
	}
	return names
}
