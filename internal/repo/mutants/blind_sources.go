package main

import (
	_ "embed"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/node/bugswitch"
)

// product is the code that the blind benchmark mutates.
type product struct {
	sources []*source
	mutants []mutant    // without the excluded ones
	lines   map[int]int // by mutant
}

// productPackages returns the directories of the server, the client and the recipes.
func productPackages(root string) ([]string, error) {
	all := []string{"client/native", "recipes"}
	err := fs.WalkDir(os.DirFS(root), "node", func(dir string, d fs.DirEntry, err error) error {
		switch {
		case err != nil || !d.IsDir():
			return err
		case dir == "node/bugs" || d.Name() == "testdata":
			return fs.SkipDir
		}
		all = append(all, dir)
		return nil
	})
	return all, err
}

func readProduct(root string, packages []string) (*product, error) {
	p := &product{lines: map[int]int{}}
	for _, pkg := range packages {
		if err := p.readPackage(root, pkg); err != nil {
			return nil, err
		}
	}
	return p, nil
}

func (p *product) readPackage(root, pkg string) error {
	entries, err := os.ReadDir(filepath.Join(root, pkg))
	if err != nil {
		return err
	}
	tokens := token.NewFileSet()
	var sources []*source
	var files []*ast.File
	for _, e := range entries {
		if path.Ext(e.Name()) != ".go" || strings.HasSuffix(e.Name(), "_test.go") {
			continue
		}
		name := pkg + "/" + e.Name()
		text, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(tokens, name, text, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		files, sources = append(files, file), append(sources, &source{name: name, text: string(text), tokens: tokens, named: map[string]int{}, probes: true})
	}
	rule := newExclusions(sources, files)
	for i, s := range sources {
		s.first = 1
		if len(p.sources) > 0 {
			last := p.sources[len(p.sources)-1]
			s.first = last.first + len(last.mutants)
		}
		s.found = func(m mutant, n ast.Node, above []ast.Node) {
			if !isBugFile(s) && path.Base(s.name) != "audit.go" && !rule.excludes(n, above) {
				p.mutants, p.lines[m.id] = append(p.mutants, m), tokens.Position(n.Pos()).Line
			}
		}
		s.scan(files[i])
		p.sources = append(p.sources, s)
	}
	return nil
}

func isBugFile(s *source) bool { return strings.HasSuffix(s.name, "_bugs.go") }

// exclusions is the rule for what is not mutated:
//
//   - bug switches: the files *_bugs.go, statements that call into them, code that needs a bug on, and conditions whose
//     value is fixed while none is;
//   - text for people: the methods String and Error;
//   - the code's own checks: assertions and coverage probes (package invariant), the files audit.go, panics, and conditions
//     that guard only a panic;
//   - the server events that it logs for the checkers (calls of fact). To drop one changes the evidence, not the service.
type exclusions struct {
	switches *bugswitch.Code
	buggy    map[string]bool // the functions of *_bugs.go
}

func newExclusions(sources []*source, files []*ast.File) exclusions {
	e := exclusions{bugswitch.Find(files), map[string]bool{}}
	for i, f := range files {
		for _, d := range f.Decls {
			if function, ok := d.(*ast.FuncDecl); ok && isBugFile(sources[i]) {
				e.buggy[function.Name.Name] = true
			}
		}
	}
	return e
}

func (e exclusions) excludes(n ast.Node, above []ast.Node) bool {
	if s, ok := n.(*ast.ExprStmt); ok {
		if _, name := callee(s.X); e.buggy[name] || observes(s.X) {
			return true
		}
	}
	return e.switches.Ends(n.End()) || slices.ContainsFunc(append(slices.Clip(above), n), func(outer ast.Node) bool {
		switch outer := outer.(type) {
		case *ast.FuncDecl:
			return outer.Name.Name == "String" || outer.Name.Name == "Error"
		case *ast.IfStmt:
			return n.End() <= outer.Body.Lbrace && len(outer.Body.List) == 1 && onlyPanics(outer.Body.List[0])
		case ast.Expr:
			_, fixed := bugswitch.Fixed(outer)
			return fixed || observes(outer)
		}
		return false
	})
}

func onlyPanics(s ast.Stmt) bool {
	x, ok := s.(*ast.ExprStmt)
	return ok && isPanic(x)
}

// observes reports whether an expression is an assertion, a coverage probe or a logged event.
func observes(x ast.Expr) bool {
	qualifier, name := callee(x)
	return qualifier == "invariant" || name == "panic" || name == "sometimes" || name == "fact"
}

// callee returns a and b of a call a.b(), and nothing for what is no call.
func callee(x ast.Expr) (qualifier, name string) {
	call, ok := x.(*ast.CallExpr)
	if !ok {
		return "", ""
	}
	switch f := call.Fun.(type) {
	case *ast.Ident:
		return "", f.Name
	case *ast.SelectorExpr:
		if q, ok := f.X.(*ast.Ident); ok {
			qualifier = q.Name
		}
		return qualifier, f.Sel.Name
	}
	return "", ""
}

// schemata returns the files, by their names in the module, that put the chosen mutants behind switches. The others
// are left out, so that the program is as fast as the product.
func (p *product) schemata(chosen []mutant) map[string]string {
	files := map[string]string{"internal/mutanttoggle/toggle.go": toggleSource}
	for _, s := range p.sources {
		with := *s
		with.edits = slices.DeleteFunc(slices.Clone(s.edits), func(e edit) bool {
			return !slices.ContainsFunc(chosen, func(m mutant) bool { return m.id == e.mutant })
		})
		if len(with.edits) > 0 {
			files[s.name] = with.withSwitches()
			files[path.Dir(s.name)+"/switches_of_mutants.go"] = fmt.Sprintf(toggles, path.Base(path.Dir(s.name))) + comparisons()
		}
	}
	return files
}

// toggleSource is added to the mutated build, because the product's module cannot import this one.
//
//go:embed toggle/toggle.go
var toggleSource string

const toggles = `package %s

import (
	"cmp"

	toggle "github.com/zoobreak/zoobreak/internal/mutanttoggle"
)

func ` + isOn + `(id int) bool { return toggle.On(id) }

func ` + isReached + `(id int) bool { return toggle.Reached(id) }
`
