package main

import (
	"crypto/sha256"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/cmd/zoobreak/internal/usertest"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/lib/lifeline"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
)

// findTest returns the test of somebody's module that a plan is for.
func findTest(path string) (*usertest.Test, *hunt.Repro, error) {
	if err := besidePlan(path); err != nil {
		return nil, nil, err
	}
	r, err := hunt.LoadRepro(path)
	if err != nil {
		return nil, nil, usage("%v", err)
	}
	if _, err := find(r.Plan.Scenario); err == nil && r.Package == "" {
		return nil, nil, usage("%s is a plan of the built-in scenario %s, and not of a test", path, r.Plan.Scenario)
	}
	t, err := usertest.Find(path, r)
	if err != nil {
		return nil, r, usage("%v", err)
	}
	return t, r, nil
}

// chooseOrTest is choose, unless the one argument is a plan of somebody's test: then it is that test.
func chooseOrTest(args []string) ([]*scenarios.Scenario, *usertest.Test, error) {
	if r, err := hunt.LoadRepro(args[0]); len(args) > 1 || err != nil || r.Package == "" {
		chosen, err := choose(args)
		return chosen, nil, err
	}
	t, r, err := findTest(args[0])
	if err != nil {
		return nil, nil, err
	}
	return []*scenarios.Scenario{ofTest(r)}, t, nil
}

// ofTest stands for a scenario that only the test knows, and which its process therefore judges.
func ofTest(r *hunt.Repro) *scenarios.Scenario {
	s := &scenarios.Scenario{Name: r.Plan.Scenario, Summary: "a test of " + r.Package, Test: &scenarios.UserTest{Package: r.Package}}
	s.Settings, _ = invoked.anyTest() // the test applies them, and the command has checked them
	if r.Tier != "exact" {
		s.Guest = func(*guest.Process, []workloads.Op) {}
	}
	return s
}

// packageOf returns that of the test which a scenario stands for; "" if it is a scenario itself.
func packageOf(s *scenarios.Scenario) string {
	if s.Test == nil {
		return ""
	}
	return s.Test.Package
}

// testPool makes workers of the test.
func testPool(n int, t *usertest.Test) (*worker.Pool, error) {
	args, err := testWorker(t)
	if err != nil {
		return nil, err
	}
	return worker.NewPool(n, func() *exec.Cmd {
		c := exec.Command(args[0], args[1:]...)
		c.Dir = t.Dir
		return c
	}), nil
}

// acceptAsTest adds the acceptances that a Go test has in its source.
func acceptAsTest(t *regression.Test, cfg *hunt.Config) {
	for _, pattern := range cfg.Pool.Acceptances(cfg.Scenarios[0].Name) {
		if !slices.Contains(t.Patterns(), pattern) {
			t.Accepted = append(t.Accepted, regression.Acceptance{Rule: pattern})
		}
	}
	cfg.Accept = t.Patterns()
}

// testWorker builds the test, and returns the command line that runs it as a worker.
func testWorker(t *usertest.Test) ([]string, error) {
	binary, err := buildTest(t)
	return []string{binary, "-test.run=" + t.Pattern(), "-test.count=1", "-test.timeout=0"}, err
}

// buildTest builds the test for the tier in which this program runs.
func buildTest(t *usertest.Test) (binary string, err error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		cache = os.TempDir()
	}
	binary = filepath.Join(cache, "zoobreak", "tests", fmt.Sprintf("%x.test", sha256.Sum256(fmt.Append(nil, t.Dir, t.Tags, guest.Exact))))
	built := fmt.Sprint(binary, ".", os.Getpid()) // other shards may be running the last one
	c, err := goTestIn(t.Dir, guest.Exact, t.Tags, "-c", "-o", built, ".")
	if err != nil {
		return "", err
	}
	if out, err := lifeline.CombinedOutput(c); err != nil {
		return "", usageWithOutput(out, "the test %s of %s does not build: %v", t.Name, t.Path, err)
	}
	function, _, _ := strings.Cut(t.Name, "/")
	missing := usage("the package %s has no test %s; if the test needs build tags, set GOFLAGS=-tags=...", t.Path, function)
	if !exists(built) { // go test -c succeeds, and writes nothing, if the package has no test files
		return "", missing
	}
	if err := os.Rename(built, binary); err != nil {
		return "", internal(err)
	}
	if out, err := exec.Command(binary, "-test.list=^"+function+"$").Output(); err != nil || strings.TrimSpace(string(out)) != function {
		return "", missing
	}
	return binary, nil
}

// goTestIn returns a run of go test in a directory, in tier B or on the stock runtime.
func goTestIn(dir string, inTierB bool, tags []string, args ...string) (*exec.Cmd, error) {
	build := cmdline.Build{Tags: tags}
	if !inTierB {
		c := exec.Command("go", slices.Concat([]string{"test"}, build.Args(), args)...)
		c.Dir = dir
		return c, nil
	}
	toolchain, err := exactToolchain("")
	if err != nil {
		return nil, usage("%v", err)
	}
	build = build.KeepingTag(exact.Tag)
	prebuild(toolchain, dir, build)
	return toolchain.Command(dir, slices.Concat([]string{"test"}, build.Args(), args)...), nil
}
