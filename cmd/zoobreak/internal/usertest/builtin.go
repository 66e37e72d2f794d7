package usertest

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// The module that is made for a plan of a built-in scenario: one test, and beside it what zoobreak is built of.
const (
	simulator  = "github.com/zoobreak/zoobreak"
	beside     = "zoobreak"
	findingMod = "example.org/finding"
	findingFn  = "TestFinding"

	scenarioFile = "scenario.json"
)

// ExportBuiltIn writes a module in which go test runs the plan of a built-in scenario, with the simulator as it is here, because
// another version may draw its latencies otherwise. Text is that of
// a scenario that came from a file, or nil.
func ExportBuiltIn(r *hunt.Repro, text []byte, dir string) error {
	return writeWhole(dir, func() error { return writeBuiltIn(r, text, dir) })
}

func writeBuiltIn(r *hunt.Repro, text []byte, dir string) error {
	from, call := "library", fmt.Sprintf("library.Find(%q)", r.Plan.Scenario)
	if text != nil {
		from, call = "spec", fmt.Sprintf("spec.Open(%q)", scenarioFile)
	}
	s, err := sourceOf(from)
	if err != nil {
		return err
	}
	if err := s.copy(filepath.Join(dir, beside)); err != nil {
		return err
	}
	files := map[string]string{
		"go.mod":                        modFile(findingMod, s.version, s.needs, "\t"+simulator+" v0.0.0\n") + "\nreplace " + simulator + " => ./" + beside + "\n",
		"go.sum":                        s.sums,
		filepath.Join(beside, "go.mod"): modFile(simulator, s.version, s.needs, ""),
		"finding_test.go":               testOf(r, from, call),
		"README.md":                     readmeOf(r),
		filepath.Join(kept, findingFn+"-exported.json"): string(forTest(r).JSON()),
	}
	if text != nil {
		files[scenarioFile] = string(text)
	}
	return writeAll(dir, files)
}

// source is what the simulator is built of, as far as a test needs it.
type source struct {
	root, version string // its directory, and the version of Go that it asks for
	packages      []goPackage
	needs         map[string]string // modules of others, and their versions
	sums          string            // of these
}

// sourceOf finds it for a test that takes its scenario from a package.
func sourceOf(from string) (s source, err error) {
	if s.root, err = self.Source(); err != nil {
		return s, err
	}
	out, err := list(s.root, "-m", "-f", "{{.GoVersion}}", simulator)
	if err != nil {
		return s, err
	}
	s.version = strings.TrimSpace(string(out))
	all, err := packagesOf(s.root, simulator+"/scenarios/"+from, simulator+"/zootest")
	if err != nil {
		return s, err
	}
	s.needs = map[string]string{}
	for _, p := range all {
		switch {
		case p.Module == nil: // of Go itself
		case p.Module.Path == simulator:
			s.packages = append(s.packages, p)
		default:
			s.needs[p.Module.Path] = p.Module.Version
		}
	}
	sums, err := os.ReadFile(filepath.Join(s.root, "go.sum"))
	s.sums = sumsOf(string(sums), s.needs)
	return s, err
}

func (s source) copy(to string) error {
	c := copier{from: s.root, to: to}
	for _, p := range s.packages {
		c.copy(p, false)
	}
	for _, name := range []string{"LICENSE", "NOTICE"} {
		c.file(name, nil)
	}
	return c.err
}

// forTest is the plan as the test's own: there the scenario has the test's name.
func forTest(r *hunt.Repro) *hunt.Repro {
	own, plan := *r, *r.Plan
	plan.Scenario = findingFn
	own.Package, own.Plan = findingMod, &plan
	return &own
}

func modFile(name, version string, needs map[string]string, first string) string {
	s := "module " + name + "\n\ngo " + version + "\n\nrequire (\n" + first
	for _, path := range sorting.Keys(needs) {
		s += "\t" + path + " " + needs[path]
		if first != "" {
			s += " // indirect"
		}
		s += "\n"
	}
	return s + ")\n"
}

// sumsOf returns the lines of a go.sum that are about some modules.
func sumsOf(all string, needs map[string]string) (kept string) {
	for line := range strings.Lines(all) {
		if f := strings.Fields(line); len(f) == 3 && needs[f[0]] != "" && strings.TrimSuffix(f[1], "/go.mod") == needs[f[0]] {
			kept += line
		}
	}
	return kept
}

func testOf(r *hunt.Repro, from, call string) string {
	return fmt.Sprintf(`package finding

import (
	"testing"

	"%s/scenarios/%s"
	"%s/zootest"
)

// %s runs the plan in %s: %s
func %s(t *testing.T) {
	zootest.HuntScenario(t, %s)
}
`, simulator, from, simulator, findingFn, filepath.ToSlash(kept), cmp.Or(r.Signature, "a plan of the scenario "+r.Plan.Scenario), findingFn, call)
}

func readmeOf(r *hunt.Repro) string {
	var b strings.Builder
	fmt.Fprintf(&b, "# A finding in the scenario %s\n\n    go test\n\nshows it", r.Plan.Scenario)
	if r.Signature != "" {
		fmt.Fprintf(&b, ": `%s`", r.Signature)
	}
	if r.Class != "" {
		fmt.Fprintf(&b, ", a %s", r.Class)
	}
	b.WriteString(".\n\nThe output has a timeline, and the path of a full report. Nothing has to be installed or started.\n")
	if len(r.Plan.Bugs) > 0 {
		fmt.Fprintf(&b, "\nThese bugs are planted in the servers: %s.\n", strings.Join(r.Plan.Bugs, ", "))
	}
	if r.Tier != "" && r.Tier != "exact" {
		b.WriteString("\nThe clients are unmodified Go. On the stock Go runtime a replay can occasionally differ: if the test passes, run it\nagain with `-count=5`.\n")
	}
	fmt.Fprintf(&b, "\n| | |\n|---|---|\n| `finding_test.go` | the test |\n| `%s` | the plan: the clients' operations and the faults |\n| `%s` | the simulator and the scenario, in the version that found it |\n", filepath.ToSlash(kept), beside)
	if r.Go != "" {
		fmt.Fprintf(&b, "\nIt was seen with %s.\n", r.Go)
	}
	return b.String()
}

func writeAll(dir string, files map[string]string) error {
	for _, name := range sorting.Keys(files) {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
			return err
		}
		if err := ownfiles.WriteFile(file, []byte(files[name])); err != nil {
			return err
		}
	}
	return nil
}
