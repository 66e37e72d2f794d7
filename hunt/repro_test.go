package hunt_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
)

// compat has one golden file for each version of each form in which a plan was ever saved. A file there is never
// changed: people have others like it.
const compat = "../testdata/compat"

func sample() *hunt.Repro {
	p := scenarios.Servers().Draw(7)
	p.Scenario, p.Faults, p.Ops = "TestLock", p.Faults[:1], p.Ops[:2]
	return &hunt.Repro{
		Version: hunt.ReproVersion, Package: "example.org/mylock", Rule: "ME-belief", Class: outcome.Limitation, Signature: "ME-belief: overlap after session loss",
		Digest: "00ff", Tier: "A", Fired: []string{p.Faults[0].String()}, Go: "go1.26", Zoobreak: "v1.0.0", Plan: p,
	}
}

// Whatever was saved by any version can be read, and says the same.
func TestEveryOldFormStaysReadable(t *testing.T) {
	line, _ := sample().Line()
	for name, now := range map[string][]byte{"plan-1.json": sample().Plan.JSON(), "repro-1.json": sample().JSON(), "line-1.txt": []byte(line)} {
		file := filepath.Join(compat, name)
		if _, err := os.Stat(file); os.IsNotExist(err) && *rewriteFormats {
			require.NoError(t, os.MkdirAll(compat, 0o777))
			require.NoError(t, os.WriteFile(file, now, 0o666))
		}
		from := file
		if strings.HasPrefix(name, "line") {
			b, err := os.ReadFile(file)
			require.NoError(t, err)
			from = string(b)
		}
		r, err := hunt.LoadRepro(from)
		require.NoError(t, err, name)
		require.Equal(t, "TestLock", r.Plan.Scenario)
		require.Len(t, r.Plan.Faults, 1, name)
		require.Len(t, r.Plan.Ops, 2, name)
		require.Equal(t, "7", r.Plan.Seed)
	}
	require.Equal(t, 1, scenarios.PlanVersion, "a new version needs a golden file of the old one, and a reader")
}

// A line says what the plan is, whose, and what it showed; also for plans that nobody has thought of.
func TestALineIsThePlan(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		r := sample()
		r.Plan = scenarios.Servers().Draw(rapid.Uint64Range(1, 1000).Draw(t, "seed"))
		line, _ := r.Line()
		back, err := hunt.LoadRepro(line)
		if err != nil || string(back.Plan.JSON()) != string(r.Plan.JSON()) || back.Signature != r.Signature || back.Package != r.Package {
			t.Fatalf("%v: %v", line, err)
		}
	})
}

// Nearly all plans that were ever shrunk and kept here fit into a line of a log.
func TestShrunkPlansFitIntoALine(t *testing.T) {
	files, err := filepath.Glob("../scenarios/testdata/*/*.json")
	require.NoError(t, err)
	require.Greater(t, len(files), 50)
	var long []string
	for _, file := range files {
		r, err := hunt.LoadRepro(file)
		require.NoError(t, err, file)
		if _, tooLong := r.Line(); tooLong {
			long = append(long, file)
		}
	}
	require.LessOrEqual(t, len(long), len(files)/50+1, "%v", long)
}

func TestWhatIsWrongWithALine(t *testing.T) {
	line, long := sample().Line()
	require.False(t, long)
	swapped := []byte(line)
	swapped[20], swapped[21] = swapped[21]^1, swapped[20]^1
	for text, says := range map[string]string{
		line[:len(line)/2/4*4]:  "truncated",
		line + "!":              "this is not a complete zb1: line",
		string(swapped):         "the line is corrupt",
		hunt.LinePrefix:         "truncated",
		hunt.LinePrefix + "eJw": "",
	} {
		_, err := hunt.LoadRepro(text)
		require.ErrorContains(t, err, says, text)
	}
}

func TestWhatIsWrongWithARepro(t *testing.T) {
	good := string(sample().JSON())
	for name, c := range map[string]struct{ old, new, says string }{
		"version": {`"repro": 1`, `"repro": 9`, "repro is 9; this zoobreak reads 1"},
		"unknown": {`"rule"`, `"ruel"`, "line 4, ruel: there is no such field; there are repro, "},
		"plan":    {`"servers": 3`, `"servers": 30`, "line 19: servers is 30; it must be 1 to 9"},
		"line":    {`"servers": 3`, `"servers": "x"`, "line 19, plan.servers: it is a text, and must be a whole number"},
		"fault":   {`"at": "3.004s"`, `"at": "30s"`, "line 32: faults[0]: at 30s: the plan's faults end at its duration, 20s"},
		"slip":    {`"do": "sync"`, `"doo": "sync"`, "line 35, plan.ops[0].doo: there is no such field; there are client, "},
		"host":    {`"client": 1`, `"client": 9`, "line 35: ops[0]: client is 9; the plan has clients 1 to 3"},
	} {
		require.Contains(t, good, c.old, name)
		_, err := hunt.ParseRepro([]byte(strings.Replace(good, c.old, c.new, 1)))
		require.ErrorContains(t, err, c.says, name)
	}
	_, err := hunt.ParseRepro([]byte(`{"repro": 1}`))
	require.EqualError(t, err, "there is no plan in it")
	_, err = hunt.ParseRepro([]byte(`{`))
	require.Error(t, err)
}

// What only its scenario can have against a plan is told with the line too, whichever form the file has.
func TestWhereAPlanIsRefused(t *testing.T) {
	r, file := sample(), filepath.Join(t.TempDir(), "plan.json")
	r.Plan.Scenario, r.Plan.Bugs = "servers", []string{"ack-before-sync", "typo"}
	for _, text := range [][]byte{r.JSON(), r.Plan.JSON()} {
		require.NoError(t, os.WriteFile(file, text, 0o666))
		before, _, _ := strings.Cut(string(text), "typo")
		require.EqualError(t, hunt.Refused(filepath.Dir(file), scenarios.Servers().Admit(r.Plan)),
			fmt.Sprintf(`%s: line %d: bugs[1]: scenario servers has no bug "typo"; see: zoobreak list bugs`, file, 1+strings.Count(before, "\n")))
	}
}

// What has become of a plan follows from a run of it.
func TestStatesOfASavedPlan(t *testing.T) {
	clause := "at 1s kill server 1"
	r := &hunt.Repro{Signature: "X: y", Fired: []string{clause}}
	run := func(v outcome.Verdict, fired int, rules ...string) *outcome.Outcome {
		o := &outcome.Outcome{Verdict: v, Faults: []outcome.FaultCount{{Clause: clause, Armed: 1, Fired: fired}}}
		for _, rule := range rules {
			o.Checks = append(o.Checks, outcome.Check{Findings: []outcome.Finding{{Rule: rule}}})
		}
		return o
	}
	require.Equal(t, hunt.Fails, r.State(run(outcome.Fail, 1, "X"), nil))
	require.Equal(t, hunt.Fails, r.State(run(outcome.Fail, 0, "Z"), nil), "something else is wrong now")
	require.Equal(t, hunt.Fixed, r.State(run(outcome.Pass, 1), nil))
	require.Equal(t, hunt.Fixed, r.State(run(outcome.Fail, 1, "X"), []string{"X"}), "it is accepted")
	require.Equal(t, hunt.Drifted, r.State(run(outcome.Pass, 0), nil))
	require.Equal(t, []string{clause}, r.Missing(run(outcome.Pass, 0)))
	require.Equal(t, hunt.Fixed, r.State(run(outcome.Vacuous, 1), nil))
	require.Equal(t, hunt.Drifted, r.State(run(outcome.Vacuous, 0), nil))
	require.Equal(t, hunt.Drifted, r.State(run(outcome.Unknown, 1), nil))
	old := &hunt.Repro{}
	require.Equal(t, hunt.Fixed, old.State(run(outcome.Pass, 1), nil))
	require.Equal(t, hunt.Drifted, old.State(run(outcome.Pass, 0), nil), "a plan alone has no fault that is superfluous")
}

func TestWhatTestsSayOfTheirPlans(t *testing.T) {
	file := filepath.Join(t.TempDir(), "said")
	none, err := hunt.ReadKept(file)
	require.NoError(t, err)
	require.Empty(t, none)
	one := hunt.Kept{File: "a.json", Test: "TestA", State: hunt.Fixed, Says: "x"}
	two := hunt.Kept{File: "b.json", Test: "TestB", State: hunt.Drifted, Refreshed: true}
	require.NoError(t, hunt.AppendKept(file, one))
	require.NoError(t, hunt.AppendKept(file, two))
	all, err := hunt.ReadKept(file)
	require.NoError(t, err)
	require.Equal(t, []hunt.Kept{one, two}, all)
	b, err := json.Marshal(one)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, b, 0o666))
	_, err = hunt.ReadKept(file)
	require.Error(t, err, "half a line")
}
