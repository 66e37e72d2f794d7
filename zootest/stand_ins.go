//lint:file-ignore SA1019 The parser's resolution of names suffices here, and checking types would need all imports.

package zootest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A test often makes a stand-in, as for a database, and lets all clients call its methods. No statement of the program then changes it.

// standInsAmong returns the variables that were made as values which some function changes. They are declared in the file at path.
func standInsAmong(variables []*ast.Object, file *ast.File, path string) (names []string) {
	variables = slices.DeleteFunc(variables, func(v *ast.Object) bool { return len(originsOf(v)) == 0 })
	if len(variables) == 0 {
		return nil
	}
	mutable := mutableNames(filepath.Dir(path))
	for _, v := range variables {
		isLocal := file.Scope.Lookup(v.Name) != v
		makesMutable := func(e ast.Expr) bool {
			isForeign := containsNode(e, callsForeignConstructor) || pointsToForeignType(e)
			return containsNode(e, makesContainer) || isLocal && isForeign || containsName(e, mutable)
		}
		if slices.ContainsFunc(originsOf(v), makesMutable) {
			names = append(names, v.Name)
		}
	}
	return names
}

// originsOf returns the type and the values in the declaration of a variable or a parameter, without functions.
func originsOf(v *ast.Object) (all []ast.Expr) {
	switch d := v.Decl.(type) {
	case *ast.AssignStmt:
		all = valuesAt(slices.IndexFunc(d.Lhs, func(e ast.Expr) bool { return containsName(e, map[string]bool{v.Name: true}) }), d.Rhs)
	case *ast.ValueSpec:
		all = append(valuesAt(slices.IndexFunc(d.Names, func(n *ast.Ident) bool { return n.Name == v.Name }), d.Values), d.Type)
	case *ast.Field:
		all = []ast.Expr{d.Type}
	}
	isFunction := func(n ast.Node) bool { _, is := n.(*ast.FuncType); return is }
	return slices.DeleteFunc(all, func(e ast.Expr) bool { return e == nil || containsNode(e, isFunction) })
}

// valuesAt returns the value of the i-th variable of a declaration. All share one call that has several results.
func valuesAt(i int, values []ast.Expr) []ast.Expr {
	if len(values) > 1 {
		return []ast.Expr{values[i]}
	}
	return slices.Clone(values)
}

// makesContainer holds for a map, a slice or a channel that is made to be filled.
func makesContainer(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CallExpr:
		return containsName(n.Fun, map[string]bool{"make": true})
	case *ast.CompositeLit:
		_, isMap := n.Type.(*ast.MapType)
		return isMap && len(n.Elts) == 0
	}
	return false
}

var (
	// statelessPackages have values that carry nothing from one client to another.
	statelessPackages = []string{"errors", "log", "slog", "zap", "assert", "require", "strings", "testing", "regexp", "url", "zootest"}
	// statelessType matches the names of such types in any package.
	statelessType = regexp.MustCompile(`(Config|Options|Settings|Params|Logger)$`)
)

// pointsToForeignType holds for the type *p.T, and for the value &p.T{}. The source of that package is not read.
func pointsToForeignType(e ast.Expr) bool {
	var pointee ast.Expr
	switch e := e.(type) {
	case *ast.StarExpr:
		pointee = e.X
	case *ast.UnaryExpr:
		if literal, isLiteral := e.X.(*ast.CompositeLit); isLiteral {
			pointee = literal.Type
		}
	}
	t, isForeign := pointee.(*ast.SelectorExpr)
	return isForeign && !slices.Contains(statelessPackages, types.ExprString(t.X)) && !statelessType.MatchString(t.Sel.Name)
}

func callsForeignConstructor(n ast.Node) bool {
	call, isCall := n.(*ast.CallExpr)
	if !isCall {
		return false
	}
	owner, name, _ := strings.Cut(qualifiedName(call.Fun), ".")
	return strings.HasPrefix(name, "New") && !slices.Contains(statelessPackages, owner)
}

// mutableNames returns the types of a package that a function changes through its receiver or a parameter, its interfaces, which may
// hold those, and the functions that return either.
func mutableNames(dir string) map[string]bool {
	functions, interfaces := declarationsIn(dir)
	mutable := map[string]bool{}
	for _, name := range interfaces {
		mutable[name] = !statelessType.MatchString(name)
	}
	for _, f := range functions {
		for n := range ast.Preorder(f) {
			for _, e := range changedBy(n) {
				if name := typeChangedIn(e); name != "" {
					mutable[name] = true
				}
			}
		}
	}
	all := maps.Clone(mutable)
	for _, f := range functions {
		if f.Recv == nil && f.Type.Results != nil && containsName(f.Type.Results, mutable) {
			all[f.Name.Name] = true
		}
	}
	return all
}

// typeChangedIn returns T if an expression is a part of a receiver or a parameter of the type *T, or an element of one of the type T.
func typeChangedIn(e ast.Expr) string {
	_, declared := variableOf(e)
	parameter, isParameter := declared.(*ast.Field)
	if _, isWhole := e.(*ast.Ident); isWhole || !isParameter {
		return ""
	}
	t := parameter.Type
	if pointer, isPointer := t.(*ast.StarExpr); isPointer {
		t = pointer.X
	} else if _, isElement := e.(*ast.IndexExpr); !isElement {
		return ""
	}
	if name, isName := t.(*ast.Ident); isName {
		return name.Name
	}
	return ""
}

// declarationsIn leaves out the files that cannot be read.
func declarationsIn(dir string) (functions []*ast.FuncDecl, interfaces []string) {
	paths, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		if err != nil {
			continue
		}
		for n := range ast.Preorder(file) {
			switch d := n.(type) {
			case *ast.FuncDecl:
				functions = append(functions, d)
			case *ast.TypeSpec:
				if _, isInterface := d.Type.(*ast.InterfaceType); isInterface {
					interfaces = append(interfaces, d.Name.Name)
				}
			}
		}
	}
	return functions, interfaces
}

func containsName(root ast.Node, names map[string]bool) bool {
	return containsNode(root, func(n ast.Node) bool {
		name, isName := n.(*ast.Ident)
		return isName && names[name.Name]
	})
}
