package tidy

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// testModules are the modules that a test may add to the download of a user of zootest.
var testModules = []string{"github.com/go-zookeeper/zk", "github.com/stretchr/testify", "go.yaml.in/yaml/v3", "pgregory.net/rapid"}

// checkDownloads complains about tests that make a user of the package root download more than root's modules and those allowed.
// In the user's module, go mod tidy fetches what the tests of root and of all its dependencies import, under any build constraint.
func checkDownloads(packages []*Package, root string, allowed []string) (all []Complaint) {
	own := map[string]*Package{}
	for _, p := range packages {
		own[modulePrefix+p.Path] = p
	}
	used := own[modulePrefix+root]
	allowed = slices.Concat(allowed, used.Modules)
	for path, p := range own {
		if p != used && !slices.Contains(used.Deps, path) {
			continue
		}
		for _, f := range p.Files {
			for _, imported := range testImports(f) {
				if module, found := moduleOutside(allowed, imported, own[imported]); found {
					const text = "the test imports %s, so each user of %s downloads %s; move it to a package that %[2]s does not import"
					all = append(all, Complaint{f.Name, "downloads", fmt.Sprintf(text, relative(imported), root, module)})
				}
			}
		}
	}
	return sorted(all)
}

// testImports returns what a test file imports, apart from the standard library.
func testImports(f File) (paths []string) {
	if !f.IsTest() {
		return nil
	}
	for _, spec := range f.Syntax.Imports {
		if path, _ := strconv.Unquote(spec.Path.Value); !isStandard(path) {
			paths = append(paths, path)
		}
	}
	return paths
}

// moduleOutside returns the first third party that an import needs and that is not allowed. p is nil unless the import is of this repository.
func moduleOutside(allowed []string, imported string, p *Package) (name string, found bool) {
	needed := []string{imported}
	if p != nil {
		needed = p.Modules
	}
	for _, path := range needed {
		if !slices.ContainsFunc(allowed, func(module string) bool { return strings.HasPrefix(path+"/", module+"/") }) {
			return path, true
		}
	}
	return "", false
}
