package hunt_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

// aFinding is one as Hunt returns it, made by hand.
func aFinding() *hunt.Found {
	s := scenarios.Servers()
	original := s.Draw(3)
	plan := *original
	plan.Faults = plan.Faults[:1]
	f := outcome.Finding{Checker: "durability", Rule: "Acked-Write", Class: outcome.Bug, Signature: "acked-write: <lost>", Message: "a & b"}
	return &hunt.Found{
		Scenario: s, Finding: f, Original: original, Plan: &plan, Replays: reports.Replays{Reproduced: 2, Of: 3}, Mismatches: 1, Runs: 7,
		Outcome: &outcome.Outcome{Scenario: "servers", Seed: "3", Exact: true, Digest: "00000000deadbeef", Checks: []outcome.Check{{Name: "durability", Findings: []outcome.Finding{f}}}},
	}
}

func read(t *testing.T, path ...string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return string(b)
}

func names(t *testing.T, dir string) (all []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	for _, e := range entries {
		all = append(all, e.Name())
	}
	return all
}

// Everything that a finding needs lies in one directory, which version control ignores.
func TestSaveKeepsEverything(t *testing.T) {
	out := filepath.Join(t.TempDir(), "new", "out")
	f := aFinding()
	dir, err := save(f, out)
	require.NoError(t, err)
	report, err := hunt.Open(dir)
	require.NoError(t, err)
	report.Command = "zoobreak replay here"
	require.NoError(t, hunt.Render(dir, report))
	require.Equal(t, filepath.Join(out, "servers-acked-write-"+f.ID()), dir)
	require.Equal(t, "*\n", read(t, out, ".gitignore"))
	require.Equal(t, []string{"finding.json", "original.json", "outcome.json", "plan.json", "report.html", "report.md", "report.txt"}, names(t, dir))
	require.Equal(t, string(f.Plan.JSON()), read(t, dir, "plan.json"))
	require.Equal(t, string(f.Original.JSON()), read(t, dir, "original.json"))
	require.Contains(t, read(t, dir, "outcome.json"), `"acked-write: <lost>"`, "people read it: nothing is escaped")
	require.Contains(t, read(t, dir, "report.txt"), "zoobreak replay here")
	require.Contains(t, read(t, dir, "report.txt"), "1 of 3 replays of a deterministic scenario ran differently: that is a bug in zoobreak.")
}

// Saving again replaces the files and leaves the ignore file of the directory alone.
func TestSavingAgainReplacesTheFiles(t *testing.T) {
	out := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(out, ".gitignore"), []byte("!keep\n"), 0o666))
	f := aFinding()
	for _, digest := range []string{"1", "2"} {
		f.Outcome.Digest = digest
		dir, err := save(f, out)
		require.NoError(t, err)
		_, record, err := hunt.LoadPlan(dir)
		require.NoError(t, err)
		require.Equal(t, digest, record.Digest)
	}
	require.Equal(t, "!keep\n", read(t, out, ".gitignore"))
}

// save writes a finding's directory under out, and returns it.
func save(f *hunt.Found, out string) (dir string, err error) {
	return filepath.Join(out, f.Name()), f.SaveAs(out, f.Name())
}

func TestSaveNeedsADirectory(t *testing.T) {
	out := filepath.Join(t.TempDir(), "out")
	require.NoError(t, os.WriteFile(out, nil, 0o666))
	_, err := save(aFinding(), out)
	require.ErrorContains(t, err, out)
}

// A plan is found in its file, and in the directory of its finding with the finding.
func TestLoadPlanFindsTheRecordBesideThePlan(t *testing.T) {
	f := aFinding()
	dir, err := save(f, t.TempDir())
	require.NoError(t, err)
	for _, path := range []string{dir, filepath.Join(dir, "plan.json")} {
		p, record, err := hunt.LoadPlan(path)
		require.NoError(t, err)
		require.Equal(t, f.Plan, p)
		want := hunt.Saved{Record: f.Record()}
		require.Equal(t, &want, record)
	}
	p, record, err := hunt.LoadPlan(filepath.Join(dir, "original.json"))
	require.NoError(t, err)
	require.Equal(t, f.Original, p)
	require.Nil(t, record, "the finding is of the shrunk plan")
}

func TestLoadPlanSaysWhatIsWrong(t *testing.T) {
	dir := t.TempDir()
	plan := filepath.Join(dir, "plan.json")
	_, _, err := hunt.LoadPlan(dir)
	require.ErrorIs(t, err, os.ErrNotExist)
	require.ErrorContains(t, err, plan)
	require.NoError(t, os.WriteFile(plan, []byte("{\n \"version\": 1,\n \"sead\": 2\n}"), 0o666))
	_, _, err = hunt.LoadPlan(dir)
	require.ErrorContains(t, err, plan+": line 3, sead: there is no such field; there are version, scenario, service, guest_servers, seed, ")
	require.NoError(t, os.WriteFile(plan, aFinding().Plan.JSON(), 0o666))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "finding.json"), []byte("{"), 0o666))
	_, _, err = hunt.LoadPlan(dir)
	require.EqualError(t, err, filepath.Join(dir, "finding.json")+": line 1: unexpected end of JSON input")
}

// The record's JSON is what other programs read; its fields stay.
func TestTheRecordHasItsFields(t *testing.T) {
	var fields map[string]any
	require.NoError(t, json.Unmarshal(hunt.Encode(aFinding().Record()), &fields))
	for _, name := range []string{"version", "scenario", "finding", "digest", "plan_sum", "exact", "tier", "reproduced", "of", "mismatches", "shrunk_from", "shrunk_to", "shrink_runs", "engine", "go", "zoobreak", "notes"} {
		require.Contains(t, fields, name)
	}
	require.Len(t, fields, 17)
}

// The same finding has the same name, in whatever run it is found; another has another.
func TestNamesFollowSignatures(t *testing.T) {
	a, b := aFinding(), aFinding()
	b.Finding.Message, b.Outcome.Digest = "elsewhere", "1"
	require.Equal(t, a.Name(), b.Name())
	b.Finding.Signature += " twice"
	require.NotEqual(t, a.Name(), b.Name())
	require.Regexp(t, `^servers-acked-write-[0-9a-f]{4}$`, a.Name())
}
