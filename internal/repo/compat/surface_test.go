package compat

import (
	"bytes"
	"encoding/json"
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var record = flag.String("record", "", "write the golden list of the release with this `commit`, from a build of it")

// goldenList has what a release added to the surface of the releases before it.
func (r *release) goldenList() string { return filepath.Join("testdata", r.commit+".txt") }

// The list may only grow, so that adding a flag or a field needs no change of it.
func TestFlagsNamesFieldsAndSignaturesOfTheReleaseAreKept(t *testing.T) {
	t.Parallel()
	now := surface(cli{t: t, path: binary, dir: t.TempDir(), tier: "A"}, currentTree, releases)
	listed := map[string]bool{}
	for i, r := range releases {
		if r.commit == *record {
			released := filepath.Join(t.TempDir(), "zoobreak")
			require.NoError(t, build(r.tree, released))
			lines := surface(cli{t: t, path: released, dir: t.TempDir(), tier: "A"}, r.tree, releases[:i+1])
			lines = slices.DeleteFunc(lines, func(line string) bool { return listed[line] })
			require.NoError(t, os.WriteFile(r.goldenList(), []byte(strings.Join(lines, "\n")+"\n"), 0o666))
		}
		golden, err := os.ReadFile(r.goldenList())
		require.NoError(t, err)
		for line := range strings.SplitSeq(strings.TrimSpace(string(golden)), "\n") {
			listed[line] = true
			if _, kept := slices.BinarySearch(now, line); !kept {
				t.Errorf("release %s has this, and the current code does not: %s", r.commit, line)
			}
		}
	}
}

// surface lists, sorted and one per line, what scripts can depend on besides the Go API. The signatures are those of the
// plans that some releases saved.
func surface(z cli, tree string, saved []*release) []string {
	all := slices.Concat(flags(z), testFlags(z.t, tree), routes(z.t, tree), names(z), jsonFields(z), signatures(z, saved))
	slices.Sort(all)
	return slices.Compact(all)
}

// flags asks the shell completion protocol, which unlike the help text is meant for programs.
func flags(z cli) (all []string) {
	complete := func(args ...string) (words []string) {
		for line := range strings.Lines(string(z.run(append([]string{"__completeNoDesc"}, args...)...).stdout)) {
			if !strings.HasPrefix(line, ":") {
				words = append(words, strings.TrimSpace(line))
			}
		}
		return words
	}
	for _, command := range complete("") {
		all = append(all, "command "+command)
		for _, name := range complete(command, "-") {
			all = append(all, "flag "+command+" "+name)
		}
	}
	return all
}

// testFlags lists the flags that zootest adds to a user's test binary.
func testFlags(t *testing.T, tree string) (all []string) {
	dir := t.TempDir()
	const source = `package main

import (
	"flag"
	"fmt"

	_ "` + modulePath + `/zootest"
)

func main() { flag.VisitAll(func(f *flag.Flag) { fmt.Println(f.Name) }) }
`
	file, program := filepath.Join(dir, "main.go"), filepath.Join(dir, "flags")
	require.NoError(t, os.WriteFile(file, []byte(source), 0o666))
	require.NoError(t, execute(tree, "go", "build", "-o", program, file))
	for _, name := range strings.Fields(string(cli{t: t, path: program, dir: dir}.run().stdout)) {
		all = append(all, "test-flag -"+name)
	}
	return all
}

var routePattern = regexp.MustCompile(`"((?:GET|POST|PUT|DELETE) /[^" ]*)"`)

// routes lists the http.ServeMux patterns of the server's admin and fault endpoints.
func routes(t *testing.T, tree string) (all []string) {
	for _, file := range filesBelow(t, filepath.Join(tree, "server"), ".go") {
		source, err := os.ReadFile(file)
		require.NoError(t, err)
		for _, match := range routePattern.FindAllSubmatch(source, -1) {
			if !strings.HasSuffix(file, "_test.go") {
				all = append(all, "route "+string(match[1]))
			}
		}
	}
	return all
}

// names lists rule ids and everything else that a plan, a flag or an acceptance refers to by name.
func names(z cli) (all []string) {
	for _, kind := range []string{"scenarios", "workloads", "recipes", "lessons", "bugs", "faults", "triggers", "checkers", "rules", "knobs", "patterns", "settings", "warnings"} {
		for _, item := range decodeLines[struct{ Name string }](z.t, z.run("list", kind, "--json")) {
			all = append(all, "name "+kind+" "+item.Name)
		}
	}
	return all
}

// runLine is the part of a JSON line of type "run" that the tests look at.
type runLine struct {
	Digest string
	Checks []struct{ Findings []struct{ Signature string } }
}

func signaturesIn(t *testing.T, out output) (all []string) {
	for _, run := range decodeLines[runLine](t, out) {
		for _, check := range run.Checks {
			for _, f := range check.Findings {
				all = append(all, f.Signature)
			}
		}
	}
	return all
}

// signatures replays the releases' own saved plans: those of the bug zoo and of the naive recipes.
func signatures(z cli, saved []*release) (all []string) {
	for _, plan := range savedPlans(z.t, saved) {
		for _, signature := range signaturesIn(z.t, z.run("replay", plan, "--json")) {
			all = append(all, "signature "+filepath.Base(plan)+" "+signature)
		}
	}
	return all
}

// savedPlans returns the files of the plans, each content once.
func savedPlans(t *testing.T, saved []*release) (all []string) {
	seen := map[string]bool{}
	for _, r := range saved {
		for _, dir := range []string{"scenarios/testdata/bugs", "scenarios/catalogue/testdata/naive"} {
			for _, plan := range filesBelow(t, filepath.Join(r.tree, dir), ".json") {
				content, err := os.ReadFile(plan)
				require.NoError(t, err)
				if key := filepath.Base(plan) + string(content); !seen[key] {
					seen[key], all = true, append(all, plan)
				}
			}
		}
	}
	return all
}

func decodeLines[T any](t *testing.T, out output) (all []T) {
	t.Helper()
	for line := range bytes.Lines(out.stdout) {
		var v T
		require.NoError(t, json.Unmarshal(line, &v), "%s", line)
		all = append(all, v)
	}
	return all
}

func filesBelow(t *testing.T, dir, extension string) (all []string) {
	t.Helper()
	require.NoError(t, filepath.WalkDir(dir, func(path string, _ fs.DirEntry, err error) error {
		if filepath.Ext(path) == extension {
			all = append(all, path)
		}
		return err
	}))
	return all
}
