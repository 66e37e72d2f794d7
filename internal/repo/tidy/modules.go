package tidy

import (
	"fmt"
	"slices"
)

// Light says which third-party modules a package that other programs import may pull in,
// itself and through all that it imports. Patterns as in Never; the first row that
// matches counts.
type Light struct {
	Pattern string
	Modules []string
	Reason  string
}

const (
	porcupine = "github.com/anishathalye/porcupine"
	xText     = "golang.org/x/text"
)

// Lights is the table of what stays light.
var Lights = []Light{
	{"history", []string{xText}, "anything may record a history; it reads files in UTF-16 too"},
	{"checkers/...", []string{porcupine, xText}, "the independent linearizability checker, and what history needs"},
	{"internal/testkit/runtimetest", []string{"github.com/stretchr/testify", "go.yaml.in/yaml/v3"}, "tests of a twin build the suite, nobody else does"},
	{"internal/testkit/clienttest", []string{"github.com/stretchr/testify", "go.yaml.in/yaml/v3"}, "tests of a client build the suite, nobody else does"},
	{"internal/testkit/zk", []string{"github.com/go-zookeeper/zk"}, "is that library under the interface"},
	{"client/record", []string{xText}, "what history needs"},
	{"client/...", nil, "production code may use the client"},
	{"recipes/...", nil, "production code may use the recipes"},
	{"zootest", append([]string{porcupine}, gonumPlot...), "checks and draws; the client under test is the user's, in any version or fork"},
}

// gonumPlot is that module, and those that it needs.
var gonumPlot = []string{
	"gonum.org/v1/plot", "codeberg.org/go-fonts/liberation", "codeberg.org/go-latex/latex", "codeberg.org/go-pdf/fpdf",
	"git.sr.ht/~sbinet/gg", "github.com/ajstarks/svgo", "github.com/golang/freetype", "golang.org/x/image", "golang.org/x/sys", xText,
}

// checkModules complains about third-party modules that a light package pulls in.
func checkModules(packages []*Package, lights []Light) (all []Complaint) {
	for _, p := range packages {
		for _, m := range p.Modules {
			if l := lightOf(p.Path, lights); l != nil && !slices.Contains(l.Modules, m) {
				all = append(all, Complaint{p.Path, "modules", fmt.Sprintf("package %s pulls in the module %s, which is not in its row of Lights", p.Path, m)})
			}
		}
	}
	return sorted(all)
}

func lightOf(path string, lights []Light) *Light {
	for i := range lights {
		if matchesPattern(path, lights[i].Pattern) {
			return &lights[i]
		}
	}
	return nil
}
