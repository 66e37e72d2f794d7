package usertest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/self"
)

// Test is a test function, in a package that is here.
type Test struct {
	Name string
	Dir  string   // of its package
	Path string   // of its package, for import
	Tags []string // that it is built with; nil leaves them to GOFLAGS
}

// kept is where package zootest keeps plans, below the directory of a package.
var kept = filepath.FromSlash(hunt.KeptDir)

// Find returns the test that a plan is for. A file that lies where its test has put it says by that where the test is; of others, and
// of lines, the package is looked for from the working directory on.
func Find(from string, r *hunt.Repro) (*Test, error) {
	if err := self.NeedGo(); err != nil {
		return nil, fmt.Errorf("the plan is for the test %s, which must be built: %w", r.Plan.Scenario, err)
	}
	t := &Test{Name: r.Plan.Scenario, Path: r.Package, Tags: r.Tags}
	where, pkg := ".", r.Package
	if file, err := filepath.Abs(from); err == nil && !hunt.IsLine(from) && strings.HasSuffix(filepath.Dir(file), string(filepath.Separator)+kept) {
		where, pkg = strings.TrimSuffix(filepath.Dir(file), kept), "."
	}
	if pkg == "" {
		pkg = "."
	}
	out, err := list(where, t.flags("-find", "-f", "{{.Dir}}\n{{.ImportPath}}", "--", pkg)...)
	if err != nil {
		return nil, fmt.Errorf("the plan is for the test %s of the package %s, which is not in the module here: %w", t.Name, r.Package, err)
	}
	t.Dir, t.Path, _ = strings.Cut(strings.TrimSpace(string(out)), "\n")
	return t, nil
}

// Pattern is what go test -run takes to mean the test, or subtest, and no other.
func (t *Test) Pattern() string { return cmdline.RunPattern(t.Name) }

// flags puts the test's build flags before other arguments of the go command.
func (t *Test) flags(args ...string) []string {
	return append(cmdline.Build{Tags: t.Tags}.Args(), args...)
}

// goModule is what it says of a module.
type goModule struct {
	Path, Version, Dir string
}

// String is how the go command is told of it.
func (m goModule) String() string { return strings.TrimSuffix(m.Path+"@"+m.Version, "@") }

// goPackage is what the go command says of a package.
type goPackage struct {
	Dir, ImportPath, Name                                             string
	Standard                                                          bool
	Module                                                            *goModule
	GoFiles, IgnoredGoFiles, CgoFiles, CFiles, HFiles, SFiles         []string
	EmbedFiles                                                        []string
	TestGoFiles, XTestGoFiles, TestEmbedFiles, XTestEmbedFiles, Match []string
}

// files are those that the package is built of, here or on other systems.
func (p goPackage) files() []string {
	elsewhere := slices.DeleteFunc(slices.Clone(p.IgnoredGoFiles), func(name string) bool { return strings.HasSuffix(name, "_test.go") })
	return slices.Concat(p.GoFiles, elsewhere, p.CgoFiles, p.CFiles, p.HFiles, p.SFiles, p.EmbedFiles)
}

// packagesOf returns some packages, and those that they need.
func packagesOf(dir string, which ...string) (all []goPackage, err error) {
	out, err := list(dir, append([]string{"-deps", "-json=Dir,ImportPath,Name,Standard,Module,GoFiles,IgnoredGoFiles,CgoFiles,CFiles,HFiles,SFiles,EmbedFiles,TestGoFiles,XTestGoFiles,TestEmbedFiles,XTestEmbedFiles"}, which...)...)
	if err != nil {
		return nil, err
	}
	d := json.NewDecoder(bytes.NewReader(out))
	for {
		var p goPackage
		if err := d.Decode(&p); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return nil, err
		}
		all = append(all, p)
	}
}

func list(dir string, args ...string) ([]byte, error) {
	return run(dir, append([]string{"list"}, args...)...)
}

// run starts the go command, and returns what it prints, or what it complains about.
func run(dir string, args ...string) ([]byte, error) {
	c := exec.Command("go", args...)
	var complaint bytes.Buffer
	c.Dir, c.Stderr = dir, &complaint
	out, err := c.Output()
	if err != nil && complaint.Len() > 0 {
		err = errors.New(strings.TrimSpace(complaint.String()))
	}
	return out, err
}
