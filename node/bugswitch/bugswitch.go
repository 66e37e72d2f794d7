package bugswitch

import (
	"go/ast"
	"go/token"
	"slices"
)

// Code is the part of one package that is dead while no bug is on.
type Code struct{ dead []span }

// span holds the positions p with from < p <= to.
type span struct{ from, to token.Pos }

// Find evaluates conditions with every X.Has(bugs.Y) false. Dead are the branches that are then never taken, what follows
// a branch that is then always taken and returns, and the unexported functions that only dead code mentions.
func Find(files []*ast.File) *Code {
	c := &Code{}
	for _, f := range files {
		ast.Inspect(f, c.visit)
	}
	for c.addUnused(files) {
	}
	return c
}

// Ends reports whether code that ends at a position is dead. The end decides because a block of Go's coverage
// tool may begin before its opening brace.
func (c *Code) Ends(end token.Pos) bool {
	return slices.ContainsFunc(c.dead, func(s span) bool { return s.from < end && end <= s.to })
}

// Fixed reports whether a condition has one value while no bug is on, and which.
func Fixed(x ast.Expr) (value, fixed bool) {
	switch x := ast.Unparen(x).(type) {
	case *ast.CallExpr:
		return false, isSwitch(x)
	case *ast.UnaryExpr:
		value, fixed = Fixed(x.X)
		return !value, fixed && x.Op == token.NOT
	case *ast.BinaryExpr:
		if x.Op != token.LAND && x.Op != token.LOR {
			return false, false
		}
		decisive := x.Op == token.LOR
		a, aFixed := Fixed(x.X)
		b, bFixed := Fixed(x.Y)
		if aFixed && a == decisive || bFixed && b == decisive {
			return decisive, true
		}
		return !decisive, aFixed && bFixed
	}
	return false, false
}

func isSwitch(call *ast.CallExpr) bool {
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || method.Sel.Name != "Has" || len(call.Args) != 1 {
		return false
	}
	bug, ok := call.Args[0].(*ast.SelectorExpr)
	if !ok {
		return false
	}
	pkg, ok := bug.X.(*ast.Ident)
	return ok && pkg.Name == "bugs"
}

func always(x ast.Expr, want bool) bool {
	value, fixed := Fixed(x)
	return fixed && value == want
}

func (c *Code) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.IfStmt:
		if always(n.Cond, false) {
			c.dead = append(c.dead, span{n.Body.Lbrace + 1, n.Body.End()})
		}
		if always(n.Cond, true) && n.Else != nil {
			c.dead = append(c.dead, span{n.Body.End(), n.Else.End()})
		}
	case *ast.SwitchStmt:
		for _, s := range n.Body.List {
			clause := s.(*ast.CaseClause)
			if n.Tag == nil && clause.List != nil && !slices.ContainsFunc(clause.List, func(x ast.Expr) bool { return !always(x, false) }) {
				c.dead = append(c.dead, span{clause.Colon, clause.End()})
			}
		}
	case *ast.BlockStmt:
		if i := slices.IndexFunc(n.List, alwaysReturns); i >= 0 {
			c.dead = append(c.dead, span{n.List[i].End(), n.End()})
		}
	}
	return true
}

func alwaysReturns(s ast.Stmt) bool {
	branch, ok := s.(*ast.IfStmt)
	if !ok || !always(branch.Cond, true) || len(branch.Body.List) == 0 {
		return false
	}
	_, returns := branch.Body.List[len(branch.Body.List)-1].(*ast.ReturnStmt)
	return returns
}

// addUnused adds the functions that dead code mentions and no other code does, and reports whether there were any.
// It goes by names, so a name that live code uses for anything keeps every function of that name.
func (c *Code) addUnused(files []*ast.File) (added bool) {
	var functions []*ast.FuncDecl
	declared, inDead, inLive := map[*ast.Ident]bool{}, map[string]bool{}, map[string]bool{}
	for _, f := range files {
		ast.Inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				functions, declared[n.Name] = append(functions, n), true
			case *ast.Ident:
				if !declared[n] && c.Ends(n.End()) {
					inDead[n.Name] = true
				} else if !declared[n] {
					inLive[n.Name] = true
				}
			}
			return true
		})
	}
	for _, f := range functions {
		if name := f.Name.Name; f.Body != nil && !f.Name.IsExported() && inDead[name] && !inLive[name] && !c.Ends(f.Body.Lbrace+1) {
			c.dead, added = append(c.dead, span{f.Body.Lbrace, f.End()}), true
		}
	}
	return added
}
