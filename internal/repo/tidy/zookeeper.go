package tidy

import (
	"fmt"
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"
)

// ZooKeeper is one service among others, so the simulator, the runner and the reports must be readable without
// knowing it. In genericPackages, zooKeeperPackages may be imported only by a file whose name begins with
// "zookeeper", by zooKeeperTypes and by zooKeeperOnly.
var (
	genericPackages   = []string{"sim/...", "scenarios/...", "reports/..."}
	zooKeeperPackages = []string{"node/...", "wire/...", "client/...", "recipes/...", "scenarios/internal/simserver"}
)

// zooKeeperTypes lists the files that declare a type with a field of one of ZooKeeper's types.
var zooKeeperTypes = []struct{ File, Type string }{
	{"scenarios/scenario.go", "Scenario"},
}

// zooKeeperOnly lists the packages that are about ZooKeeper as a whole.
var zooKeeperOnly = []struct{ Path, Reason string }{
	{"sim/proc", "implements client.Runtime, on which the built-in client's programs run"},
	{"sim/fault/caveats", "has the classes of its requests"},
	{"sim/fault/lostreply", "loses its replies"},
	{"sim/host/...", "records what programs declare about znodes"},
	{"scenarios/apache", "observes Apache's servers"},
	{"scenarios/faults/races", "reorders its requests"},
	{"scenarios/settings", "has a setting for its version"},
	{"sim/callsites/processes", "finds the lines of kazoo's calls"},
	{"scenarios/internal/etcdtap", "records the locks of etcd as its own are"},
	{"scenarios/catalogue", "has the scenarios of the recipes"},
	{"scenarios/course", "has the exercises on the client"},
	{"scenarios/internal/simserver", "runs the built-in servers in a simulated world"},
}

// checkZooKeeper complains about each import of ZooKeeper's packages by a generic file.
func checkZooKeeper(fset *token.FileSet, p *Package) (all []Complaint) {
	if !inPatterns(p.Path, genericPackages) || slices.ContainsFunc(zooKeeperOnly, func(o struct{ Path, Reason string }) bool { return matchesPattern(p.Path, o.Path) }) {
		return nil
	}
	for _, f := range p.Files {
		if f.IsTest() || strings.HasPrefix(path.Base(f.Name), "zookeeper") {
			continue
		}
		for _, spec := range f.Syntax.Imports {
			imported, own := strings.CutPrefix(importPath(spec), modulePrefix)
			if own && inPatterns(imported, zooKeeperPackages) && !neededByType(f, path.Base(imported)) {
				all = append(all, Complaint{where(fset, spec.Pos()), "zookeeper",
					fmt.Sprintf("import of %s in a generic file: move what needs it behind Service, into a file named zookeeper*.go", imported)})
			}
		}
	}
	return all
}

func inPatterns(path string, patterns []string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { return matchesPattern(path, pattern) })
}

// neededByType reports whether the file is in zooKeeperTypes, and the declaration of its type uses the package.
func neededByType(f File, pkg string) (needed bool) {
	ast.Inspect(f.Syntax, func(n ast.Node) bool {
		t, ok := n.(*ast.TypeSpec)
		if ok && slices.Contains(zooKeeperTypes, struct{ File, Type string }{f.Name, t.Name.Name}) {
			for n := range ast.Preorder(t) {
				if s, ok := n.(*ast.SelectorExpr); ok {
					x, ok := s.X.(*ast.Ident)
					needed = needed || ok && x.Name == pkg
				}
			}
		}
		return !ok
	})
	return needed
}
