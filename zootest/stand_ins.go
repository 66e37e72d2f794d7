//lint:file-ignore SA1019 The parser's resolution of names suffices here, and checking types would need all imports.

package zootest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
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
			return containsNode(e, func(n ast.Node) bool { return makesContainer(n) || isLocal && callsForeignConstructor(n) }) ||
				containsName(e, mutable)
		}
		if slices.ContainsFunc(originsOf(v), makesMutable) {
			names = append(names, v.Name)
		}
	}
	return names
}

// originsOf returns the type and the values in the declaration of a variable, without functions. A parameter has none: its value is
// mostly a part of the test's table.
func originsOf(v *ast.Object) (all []ast.Expr) {
	switch d := v.Decl.(type) {
	case *ast.AssignStmt:
		all = valuesAt(slices.IndexFunc(d.Lhs, func(e ast.Expr) bool { return containsName(e, map[string]bool{v.Name: true}) }), d.Rhs)
	case *ast.ValueSpec:
		all = append(valuesAt(slices.IndexFunc(d.Names, func(n *ast.Ident) bool { return n.Name == v.Name }), d.Values), d.Type)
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

// statelessPackages have constructors whose values carry nothing from one client to another.
var statelessPackages = []string{"errors", "log", "slog", "zap", "assert", "require", "strings"}

func callsForeignConstructor(n ast.Node) bool {
	call, isCall := n.(*ast.CallExpr)
	if !isCall {
		return false
	}
	owner, name, _ := strings.Cut(qualifiedName(call.Fun), ".")
	return strings.HasPrefix(name, "New") && !slices.Contains(statelessPackages, owner)
}

// mutableNames returns the types of a package that a function changes through its receiver or a parameter, and the functions that
// return them.
func mutableNames(dir string) map[string]bool {
	functions := functionsIn(dir)
	types := map[string]bool{}
	for _, f := range functions {
		for n := range ast.Preorder(f) {
			for _, e := range changedBy(n) {
				if name := typeChangedIn(e); name != "" {
					types[name] = true
				}
			}
		}
	}
	all := maps.Clone(types)
	for _, f := range functions {
		if f.Recv == nil && f.Type.Results != nil && containsName(f.Type.Results, types) {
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

// functionsIn leaves out the files that cannot be read.
func functionsIn(dir string) (all []*ast.FuncDecl) {
	paths, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	for _, path := range paths {
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		if err != nil {
			continue
		}
		for _, d := range file.Decls {
			if f, isFunction := d.(*ast.FuncDecl); isFunction {
				all = append(all, f)
			}
		}
	}
	return all
}

func containsName(root ast.Node, names map[string]bool) bool {
	return containsNode(root, func(n ast.Node) bool {
		name, isName := n.(*ast.Ident)
		return isName && names[name.Name]
	})
}
