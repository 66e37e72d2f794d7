package usertest

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/zoobreak/zoobreak/hunt"
)

// Inline returns a file for the package of the test, with another test, which runs it under the plan. ID tells
// that from those of other plans.
func (t *Test) Inline(r *hunt.Repro, id string) ([]byte, error) {
	function, _, _ := strings.Cut(t.Name, "/")
	pkg, err := t.packageOf(function)
	return inline(r, pkg, "", function+"_"+id, function), err
}

// InlineBuiltIn is Inline for the plan of a built-in scenario, in a package of its own.
func InlineBuiltIn(r *hunt.Repro, id string) []byte {
	hunt := fmt.Sprintf("func(t *testing.T) { zootest.HuntScenario(t, library.Find(%q)) }", r.Plan.Scenario)
	return inline(r, "finding", fmt.Sprintf("\t%q\n", simulator+"/scenarios/library"), findingFn+"_"+id, hunt)
}

func inline(r *hunt.Repro, pkg, imports, name, hunt string) []byte {
	plan := strings.ReplaceAll(strings.TrimSpace(string(r.JSON())), "`", `\u0060`)
	return fmt.Appendf(nil, `package %s

import (
	"testing"

%s	"%s/zootest"
)

// %s runs the plan that showed %q.
func %s(t *testing.T) {
	const plan = %s
	zootest.Run(t, plan, %s)
}
`, pkg, imports, simulator, name, r.Signature, name, "`"+plan+"`", hunt)
}

// inlined matches all that inline returns, and nothing that has more.
var inlined = regexp.MustCompile(`^package \S+\s+import \([^)]*\)\s+// \S+ runs the plan that showed .*\s+func \S+\(t \*testing\.T\) \{\s+` +
	"const plan = `[^`]*`" + `\s+zootest\.Run\(t, plan, .*\)\s+\}\s*$`)

// IsHandwritten reports whether a file has text other than a test of Inline.
func IsHandwritten(file string) bool {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return false
	}
	text, err := os.ReadFile(file)
	return err != nil || !inlined.Match(text)
}

// packageOf names the package in which a test function is: a directory has two.
func (t *Test) packageOf(function string) (string, error) {
	files, _ := filepath.Glob(filepath.Join(t.Dir, "*_test.go"))
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		if err != nil {
			return "", err
		}
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok && f.Recv == nil && f.Name.Name == function {
				return file.Name.Name, nil
			}
		}
	}
	return "", fmt.Errorf("the package %s has no test %s", t.Path, function)
}
