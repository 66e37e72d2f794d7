package codecov

import (
	"cmp"
	"go/ast"
	"go/printer"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// handler is a branch that handles an error.
type handler struct {
	pos      token.Pos
	function string
	code     string // its first line, abridged
	body     []ast.Stmt
}

// handlers returns the branches of if, switch and select that are taken on an error, or that end by returning one.
// The rule is syntactic: type-checking a user's dependencies would take longer than a short hunt.
func handlers(f *ast.File) (all []handler) {
	for _, d := range f.Decls {
		name := ""
		if function, ok := d.(*ast.FuncDecl); ok {
			name = functionName(function)
		}
		add := func(pos token.Pos, code string, body []ast.Stmt, onError bool) {
			if len(body) > 0 && (onError || returnsError(body)) && !panics(body[0]) {
				all = append(all, handler{pos, name, code, body})
			}
		}
		ast.PreorderStack(d, nil, func(n ast.Node, above []ast.Node) bool {
			switch n := n.(type) {
			case *ast.IfStmt:
				add(n.Pos(), "if "+text(n.Cond), n.Body.List, failsIf(n.Cond, true))
				if other, ok := n.Else.(*ast.BlockStmt); ok {
					add(other.Pos(), "else of if "+text(n.Cond), other.List, failsIf(n.Cond, false))
				}
			case *ast.CaseClause:
				add(n.Pos(), caseText(n.List...), n.Body, caseFails(n, above[len(above)-2]))
			case *ast.CommClause:
				channel := communication(n.Comm)
				add(n.Pos(), "select: "+caseText(channel...), n.Body, slices.ContainsFunc(channel, namesFailure))
			}
			return true
		})
	}
	sorting.Stable(all, func(a, b handler) int { return cmp.Compare(a.pos, b.pos) })
	return all
}

// failsIf reports whether a condition that has this value indicates an error.
func failsIf(cond ast.Expr, value bool) bool {
	switch x := ast.Unparen(cond).(type) {
	case *ast.UnaryExpr:
		return x.Op == token.NOT && failsIf(x.X, !value)
	case *ast.BinaryExpr:
		switch {
		case x.Op == token.LAND || x.Op == token.LOR:
			return failsIf(x.X, value) || failsIf(x.Y, value)
		case x.Op != token.EQL && x.Op != token.NEQ:
			return false
		case namesSuccess(x.Y):
			return value == (x.Op == token.NEQ) && (namesFailure(x.X) || lastName(x.Y) != "nil")
		}
		return value == (x.Op == token.EQL) && (namesFailure(x.X) || namesFailure(x.Y))
	case *ast.CallExpr:
		return value && (namesFailure(x) || slices.ContainsFunc(x.Args, namesFailure))
	default:
		return value && namesFailure(x)
	}
}

func caseFails(c *ast.CaseClause, parent ast.Node) bool {
	s, ok := parent.(*ast.SwitchStmt)
	switch {
	case ok && s.Tag == nil:
		return slices.ContainsFunc(c.List, func(x ast.Expr) bool { return failsIf(x, true) })
	case ok && namesFailure(s.Tag):
		return !slices.ContainsFunc(c.List, namesSuccess)
	}
	return slices.ContainsFunc(c.List, namesFailure)
}

// failureWord matches a word of a camel-case name that says that something went wrong.
var failureWord = regexp.MustCompile(`(^(err|errs|error|failed|expired|disconnected|lost)|Err|Error|Errorf|Failed|Failure|Expired|Disconnected|Lost|Loss)($|[A-Z0-9_])`)

func namesFailure(x ast.Expr) bool { return failureWord.MatchString(lastName(x)) }

func namesSuccess(x ast.Expr) bool { return lastName(x) == "nil" || lastName(x) == "OK" }

// lastName returns c for c, a.b.c, a.c(), *c and c{}.
func lastName(x ast.Expr) string {
	switch x := ast.Unparen(x).(type) {
	case *ast.Ident:
		return x.Name
	case *ast.SelectorExpr:
		if pkg, ok := x.X.(*ast.Ident); ok && pkg.Name == "errors" {
			return "error"
		}
		return x.Sel.Name
	case *ast.CallExpr:
		return lastName(x.Fun)
	case *ast.StarExpr:
		return lastName(x.X)
	case *ast.UnaryExpr:
		return lastName(x.X)
	case *ast.CompositeLit:
		return lastName(x.Type)
	}
	return ""
}

// returnsError reports whether the last statement returns a new or named error. A plain err may well be nil.
func returnsError(body []ast.Stmt) bool {
	r, ok := body[len(body)-1].(*ast.ReturnStmt)
	if !ok || len(r.Results) == 0 {
		return false
	}
	last := r.Results[len(r.Results)-1]
	return namesFailure(last) && lastName(last) != "err"
}

// panics reports whether a statement is an assertion, which no run is meant to reach.
func panics(s ast.Stmt) bool {
	x, ok := s.(*ast.ExprStmt)
	return ok && lastName(x.X) == "panic"
}

// communication returns the expression of a case of select, or none for the default.
func communication(comm ast.Stmt) []ast.Expr {
	switch s := comm.(type) {
	case *ast.ExprStmt:
		return []ast.Expr{s.X}
	case *ast.AssignStmt:
		return s.Rhs
	case *ast.SendStmt:
		return []ast.Expr{&ast.BinaryExpr{X: s.Chan, Op: token.ARROW, Y: s.Value}}
	}
	return nil
}

func functionName(f *ast.FuncDecl) string {
	if f.Recv == nil || len(f.Recv.List) == 0 {
		return f.Name.Name
	}
	return strings.TrimPrefix(oneLine(f.Recv.List[0].Type), "*") + "." + f.Name.Name
}

func caseText(list ...ast.Expr) string {
	if len(list) == 0 {
		return "default"
	}
	return "case " + text(list...)
}

func text(list ...ast.Expr) string {
	const longest = 80
	var parts []string
	for _, x := range list {
		parts = append(parts, oneLine(x))
	}
	all := []rune(strings.Join(parts, ", "))
	if len(all) > longest {
		return string(all[:longest]) + "..."
	}
	return string(all)
}

// oneLine prints an expression. Package go/types can do that too, but every user's test would have to compile it.
func oneLine(x ast.Expr) string {
	var b strings.Builder
	printer.Fprint(&b, token.NewFileSet(), x) // a Builder never fails
	return strings.Join(strings.Fields(b.String()), " ")
}
