package crosscheck_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// withoutOrder are the recipes that promise no order, and why.
var withoutOrder = map[string]string{
	"recipe-clock-lease":       "it ends by a clock, and no operation says when",
	"recipe-delay-queue":       "what is due hangs on the clock of who takes it",
	"recipe-discovery":         "instances are read one by one, so that who is found need not have been there at one moment",
	"recipe-self-healing-node": "it comes back by itself, and no operation says when",
	"recipe-node-cache":        "it shows some state, soon",
	"recipe-children-cache":    "it shows some states, soon",
	"recipe-tree-cache":        "it shows some states, soon",
	"recipe-cached-value":      "it shows some state, soon",
	"recipe-master-worker":     "a task may be done twice",
	"ring":                     "the evidence says what was read, and not what a change has made of it",
}

// crossCheck searches one in so many of the runs that pass, and all that fail.
func crossCheck(oneIn uint64) func(*scenarios.Scenario, *scenarios.Plan, *history.Log, *outcome.Outcome) {
	return func(s *scenarios.Scenario, p *scenarios.Plan, log *history.Log, out *outcome.Outcome) {
		s.CheckersFor(p).CrossCheck(log, out, oneIn)
	}
}

// judged runs a plan and returns what each judge has examined.
func judged(t *testing.T, s *scenarios.Scenario, p *scenarios.Plan, oneIn uint64) (out *outcome.Outcome, examined map[string]int) {
	out, _ = scenarios.Run(s, p, scenarios.Options{Second: crossCheck(oneIn)})
	examined = map[string]int{}
	for _, c := range out.Checks {
		examined[c.Name] += c.Examined
	}
	return out, examined
}

// Of what recipes do, everybody has the opinion that all is well, and has looked.
func TestRecipesPassEveryJudge(t *testing.T) {
	slowtest.Mark(t)
	seeds := slowtest.Size[uint64](2, 12)
	for _, s := range catalogue.Recipes() {
		t.Run(s.Name, func(t *testing.T) {
			total := map[string]int{}
			for seed := uint64(1); seed <= seeds; seed++ {
				out, examined := judged(t, s, s.Draw(seed), 0)
				require.Empty(t, out.Findings(), "seed %d", seed)
				for name, n := range examined {
					total[name] += n
				}
			}
			require.Positive(t, total["witness"])
			require.Positive(t, total["linear-znode"])
			if model := s.Model; model == nil {
				require.Contains(t, withoutOrder, s.Name)
			} else {
				require.Greater(t, total[model.Name()], int(seeds))
			}
		})
	}
}

// Each plan under testdata/found once made one of these judges find what was no mistake; its name says what it had not known.
func TestWhatWasFoundStaysFixed(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("testdata", "found", "*.json"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		out, examined := replayed(t, file)
		require.Empty(t, out.Findings(), file)
		require.Positive(t, examined["witness"], file)
		require.Positive(t, examined["linear-znode"], file)
	}
}

// What the service never promised fails no run. But it is counted.
func TestAWeaknessOfTheServiceIsCounted(t *testing.T) {
	out, _ := replayed(t, filepath.Join("testdata", "found", "told-by-a-deposed-leader.json"))
	i := slices.IndexFunc(out.Checks, func(c outcome.Check) bool { return c.Name == witness.Name })
	require.Equal(t, 1, out.Checks[i].Threats["S4-told-of-end: by a deposed leader"])
}

// replayed runs a plan that was kept.
func replayed(t *testing.T, file string) (*outcome.Outcome, map[string]int) {
	b, err := os.ReadFile(file)
	require.NoError(t, err)
	plan, err := scenarios.ParsePlan(b)
	require.NoError(t, err)
	all := append(catalogue.All(), scenarios.Calls(), library.RetryStorm())
	i := slices.IndexFunc(all, func(s *scenarios.Scenario) bool { return s.Name == plan.Scenario })
	require.GreaterOrEqual(t, i, 0, file)
	return judged(t, all[i], plan, 0)
}

// What a bug breaks is searched for an order, which says who can notice it.
func TestWhoCanNotice(t *testing.T) {
	for bug, want := range map[string]struct {
		rule    string
		visible outcome.Visibility
	}{
		"deletions-keep-pzxid": {"Z5-stat-fields", outcome.MetadataOnly},
		"tail-forgotten":       {"R2-state-of-zxid", outcome.UserVisible},
	} {
		s, found := scenarios.Calls(), false
		for seed := uint64(1); seed <= 100 && !found; seed++ {
			p := s.Draw(seed)
			p.Bugs = []string{bug}
			out, _ := judged(t, s, p, 1<<40) // a run that fails is always searched
			found = slices.ContainsFunc(out.Findings(), func(f outcome.Finding) bool { return f.Rule == want.rule && f.Visible == want.visible })
		}
		require.True(t, found, "%s is not found by %s as %s", bug, want.rule, want.visible)
	}
}

// A list of children that is older than its zxid says is one that there has been; that of a node which nobody made is not.
func TestWhoCanNoticeAWrongList(t *testing.T) {
	for names, want := range map[string]outcome.Visibility{"": outcome.MetadataOnly, "y": outcome.UserVisible} {
		l := &history.Log{}
		for i, op := range []history.Op{
			{Client: 1, Session: 1, Xid: 1, Name: "create", Path: "/a", Zxid: 1},
			{Client: 1, Session: 1, Xid: 2, Name: "create", Path: "/a/x", Zxid: 2},
			{Client: 2, Session: 2, Xid: 1, Name: "children", Path: "/a", Zxid: 2, Text: names},
		} {
			op.Kind, op.Process, op.Tries = history.Call, i+1, 1
			l.Return(l.Call(0, op), 0, history.OK, nil)
		}
		s, out := scenarios.Calls(), &outcome.Outcome{}
		s.CheckersFor(s.Draw(1)).CrossCheck(l, out, 0)
		require.True(t, slices.ContainsFunc(out.Findings(), func(f outcome.Finding) bool { return f.Checker == witness.Name && f.Visible == want }), "%q: %v", names, out.Findings())
	}
}

// Of runs that pass only some are searched, and those are the same every time.
func TestASampleIsSearched(t *testing.T) {
	slowtest.Mark(t)
	s, searched := scenarios.Calls(), 0
	for seed := uint64(1); seed <= 40; seed++ {
		_, examined := judged(t, s, s.Draw(seed), 4)
		require.Positive(t, examined["witness"])
		if examined["linear-znode"] > 0 {
			searched++
			_, again := judged(t, s, s.Draw(seed), 4)
			require.Equal(t, examined, again)
		}
	}
	require.Greater(t, searched, 2)
	require.Less(t, searched, 25)
}
