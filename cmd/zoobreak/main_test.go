package main_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/recipes"
	program "github.com/zoobreak/zoobreak/cmd/zoobreak"
	"github.com/zoobreak/zoobreak/internal/testkit/built"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// binary is the program under test, built once.
var binary string

func TestMain(m *testing.M) {
	if os.Getenv(leaksEnv)+os.Getenv(greetingEnv) != "" {
		program.MainWith(leaks()...)
		return
	}
	flag.Parse()
	os.Setenv("ZOOBREAK_TIER", "A") // the other one is tier_test.go's
	os.Exit(built.Run(m, func(command string) {
		binary = command
		os.Setenv("PATH", filepath.Dir(command)+string(os.PathListSeparator)+os.Getenv("PATH")) // as if installed
	}))
}

// result is what one call of the program did.
type result struct {
	out, err string
	code     int
}

// zoobreak runs the program in a directory of its own.
func zoobreak(t *testing.T, args ...string) result {
	t.Helper()
	return zoobreakIn(t, t.TempDir(), args...)
}

func zoobreakIn(t *testing.T, dir string, args ...string) result {
	t.Helper()
	c := exec.Command(binary, args...)
	c.Dir = dir
	return run(t, c)
}

func run(t *testing.T, c *exec.Cmd) result {
	t.Helper()
	var out, stderr bytes.Buffer
	c.Stdout, c.Stderr, c.Env = &out, &stderr, slowtest.Env(t, c.Environ()...)
	err := c.Run()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	return result{out.String(), stderr.String(), c.ProcessState.ExitCode()}
}

func golden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		require.NoError(t, os.MkdirAll("testdata", 0o777))
		require.NoError(t, os.WriteFile(file, []byte(got), 0o666))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, string(want), got, "after an intended change: go test ./cmd/zoobreak -update")
}

// object is one JSON line.
type object map[string]any

func (o object) fields() (names []string) {
	for name := range o {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

func (o object) list(t *testing.T, name string) (all []object) {
	t.Helper()
	require.IsType(t, []any{}, o[name], name)
	for _, x := range o[name].([]any) {
		all = append(all, object(x.(map[string]any)))
	}
	return all
}

// lines reads JSON lines; what is no object fails the test.
func (r result) lines(t *testing.T) (all []object) {
	t.Helper()
	for _, line := range strings.Split(strings.TrimSuffix(r.out, "\n"), "\n") {
		var o object
		require.NoError(t, json.Unmarshal([]byte(line), &o), line)
		all = append(all, o)
	}
	return all
}

// The words of the program: what can be asked for, and what there is.
func TestHelpAndLists(t *testing.T) {
	t.Parallel()
	cores := regexp.MustCompile(`\(default [0-9]+\)`)
	for _, c := range [][]string{
		{"--help"}, {"run", "--help"}, {"hunt", "--help"}, {"replay", "--help"}, {"shrink", "--help"}, {"report", "--help"}, {"inspect", "--help"}, {"play", "--help"}, {"analyse", "--help"}, {"plans", "--help"}, {"export", "--help"}, {"versions", "--help"}, {"merge", "--help"}, {"doctor", "--help"}, {"list", "--help"}, {"serve", "--help"}, {"fsck", "--help"}, {"explain", "--help"}, {"check", "--help"},
		{"list"}, {"list", "scenarios"}, {"list", "workloads"}, {"list", "bugs"}, {"list", "faults"}, {"list", "knobs"}, {"list", "marks"},
	} {
		r := zoobreak(t, c...)
		require.Zero(t, r.code, c)
		require.Empty(t, r.err, c)
		name := strings.ReplaceAll(strings.Join(c, "-"), "--", "")
		text := r.out
		if c[0] == "hunt" || c[0] == "analyse" { // its workers are as many as the machine has cores
			text = cores.ReplaceAllString(text, "(default N)")
		}
		golden(t, name+".golden", text)
	}
}

// Recipes, mistakes and rules are told where they are written, and found in the lists.
func TestListsOfWhatIsWrittenElsewhere(t *testing.T) {
	t.Parallel()
	listed := zoobreak(t, "list", "recipes").out
	for _, p := range catalogue.Pairs() {
		require.Contains(t, listed, "\n"+p.Naive.Name+" ")
	}
	for _, s := range catalogue.Recipes() {
		require.Contains(t, listed, "\n"+s.Name+" ")
	}
	listed = zoobreak(t, "list", "checkers").out
	for _, r := range append(checkers.Rules(), recipes.Rules()...) {
		require.Contains(t, listed, r.ID+": "+r.Quote)
	}
}

func TestListRulesHasTheRuleOfHabits(t *testing.T) {
	t.Parallel()
	require.Contains(t, zoobreak(t, "list", "rules").out, "\nhabit-stopped ")
}

// Scripts read lists as JSON lines with the same items and at least name and summary.
func TestListsAsJSON(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	for name, extra := range map[string]string{
		"scenarios": "exact", "workloads": "", "recipes": "naive", "lessons": "", "bugs": "", "faults": "", "checkers": "", "rules": "", "hazards": "", "knobs": "", "marks": "",
	} {
		r := zoobreak(t, "list", name, "--json")
		require.Zero(t, r.code)
		want := []string{"name", "summary"}
		if extra != "" {
			want = append([]string{extra}, want...)
		}
		all := r.lines(t)
		for i := len(all) - 1; i >= 0; i-- {
			if all[i]["folded_into"] != nil { // the text omits these
				all = append(all[:i], all[i+1:]...)
			}
		}
		require.Len(t, all, strings.Count(zoobreak(t, "list", name).out, "\n"))
		for _, o := range all {
			require.Equal(t, want, o.fields())
			require.NotEmpty(t, o["name"])
			require.NotEmpty(t, o["summary"])
		}
	}
}

func TestVersion(t *testing.T) {
	t.Parallel()
	r := zoobreak(t, "version", "--json")
	require.Zero(t, r.code)
	require.Len(t, r.lines(t), 1)
	v := r.lines(t)[0]
	require.Equal(t, []string{"go", "revision", "type", "version"}, v.fields())
	require.Equal(t, "version", v["type"])
	require.Contains(t, v["go"], "go1.")
	text := zoobreak(t, "version").out
	require.True(t, strings.HasPrefix(text, fmt.Sprintf("zoobreak %s %s %s\n", v["version"], v["revision"], v["go"])), text)
	require.Contains(t, text, "\nzoobreak test: available, with go1.")
}

// Bad input gets one sentence, code 64, and nothing half-written.
func TestUsageErrors(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	dir := t.TempDir()
	bad := filepath.Join(dir, "bad.json")
	require.NoError(t, os.WriteFile(bad, []byte(`{"version": 2}`), 0o666))
	for _, c := range []struct {
		args     string
		sentence string
	}{
		{"hunting", `unknown command "hunting" for "zoobreak"`},
		{"hunt servers --sead 1..2", `unknown flag: --sead`},
		{"hunt servers --seeds 10..x", `--seeds "10..x" is not a range such as 1..1000`},
		{"hunt servers --seeds 1..x", `--seeds "1..x" is not a range such as 1..1000`},
		{"hunt servers --seeds 1..2x", `--seeds "1..2x" is not a range such as 1..1000`},
		{"hunt servers --seeds 9..1", `--seeds "9..1" is empty: the first is greater than the last`},
		{"hunt servers --workers 0", `--workers is "0"; it must be a number, at least 1`},
		{"hunt servers --for=-1s", `--for is "-1s"; it must be positive`},
		{"hunt servers --for 1s --seeds 1..2", `if any flags in the group [seeds for] are set none of the others can be; [for seeds] were all set`},
		{"hunt servers --bug typo", `scenario servers has no bug "typo"; see: zoobreak list bugs`},
		{"hunt servers --result no/r.json", `--result: no/r.json cannot be written: no such file or directory`},
		{"hunt servers --junit .", `--junit: . is a directory`},
		{"hunt servers --strategy luck", `--strategy: no strategy is called "luck"; there are portfolio, swarm, `},
		{"hunt servers --strategy guided --seeds 1@5:2", `--strategy guided: there is only one seed, 1@5:2, and nothing to choose`},
		{"hunt serves", `no scenario is called "serves"; there are lock, lock-calm, `},
		{"doctor serves", `no scenario is called "serves"; there are lock, lock-calm, `},
		{"doctor --seeds 3", `--seeds "3" is not a range such as 1..1000`},
		{"run servers", `run needs --seed S or --plan FILE`},
		{"run", `accepts 1 arg(s), received 0`},
		{"run servers --seed x", `invalid argument "x" for "--seed" flag: "x" is not a seed; write 42, or 42@1500:7 to continue with seed 7 after event 1500`},
		{"run servers --seed 1@5", `invalid argument "1@5" for "--seed" flag: "1@5" is not a seed;`},
		{"hunt servers --seeds 1@5:x", `--seeds "1@5:x" is not a seed;`},
		{"doctor --seeds 1@5:2@5:3", `--seeds seed "1@5:2@5:3" branches after event 5, but the earliest possible there is event 6`},
		{"run servers --seed 1@50000:2", `seed 1@50000:2: the run has only `},
		{"run lock --seed 1@5:2", `seed 1@5:2: scenario lock has guests, `},
		{"doctor lock --seeds 1@5:2", `seed 1@5:2: scenario lock has guests, `},
		{"run servers --seed 1 --plan bad.json", `if any flags in the group [seed plan] are set none of the others can be; [plan seed] were all set`},
		{"run servers --plan nowhere.json", `open nowhere.json: no such file or directory`},
		{"run servers --plan bad.json", `bad.json: line 1: version is 2; this zoobreak reads 1`},
		{"replay nowhere", `open nowhere: no such file or directory`},
		{"replay bad.json", `bad.json: line 1: version is 2; this zoobreak reads 1`},
		{"shrink bad.json", `bad.json: line 1: version is 2; this zoobreak reads 1`},
		{"list everything", `there is no list of "everything"; there are scenarios, workloads, recipes, lessons, bugs, faults, triggers, patterns, checkers, rules, warnings, settings, hazards, knobs, marks`},
		{"report nowhere", `stat nowhere/finding.json: no such file or directory`},
		{"inspect nowhere", `open nowhere/finding.json: no such file or directory`},
		{"play nobody", `no scenario is called "nobody"; there are `},
		{"analyse nowhere", `open nowhere/finding.json: no such file or directory`},
		{"analyse nowhere --workers 0", `--workers is 0; it must be at least 1`},
		{"check nowhere.edn", `open nowhere.edn: no such file or directory`},
		{"check bad.json", `bad.json: this JSON has no history; name the directory of a finding, or one written by run --out`},
		{"explain naive-c13", `nothing is called "naive-c13"; did you mean B13`},
		{"explain nothing of the kind", `nothing is called "nothing of the kind"; see: zoobreak explain`},
	} {
		r := zoobreakIn(t, dir, strings.Fields(c.args)...)
		require.Equal(t, 64, r.code, c.args)
		require.Empty(t, r.out, c.args)
		require.Contains(t, r.err, "zoobreak: "+c.sentence, c.args)
		require.Equal(t, 1, strings.Count(r.err, "\n"), "one sentence: %s", r.err)
	}
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, left, 1, "nothing was written")
}

// long marks an end-to-end test, which takes seconds in other processes. -short leaves it out too: the race detector would not look into those.
func long(t *testing.T) {
	t.Helper()
	slowtest.EndToEnd(t)
	if testing.Short() {
		t.Skip("it takes seconds")
	}
}
