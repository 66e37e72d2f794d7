package rulebook_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/checkers/rulebook"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// idle is a run in which things happen, and nothing that a rule is about.
func idle() *history.Log {
	l := &history.Log{}
	l.Return(l.Call(0, history.Op{Client: 1, Kind: history.Note, Name: "nothing to do"}), 0, history.OK, nil)
	l.Fact(history.Fact{Kind: history.TurnedAway, Server: 1})
	l.Fact(history.Fact{Kind: history.FaultOn, Note: "at 1s for 1s pause client 1"})
	l.Fact(history.Fact{Kind: history.FaultOff, Note: "at 1s for 1s pause client 1"})
	l.Fact(history.Fact{Kind: history.ClientStarted, Client: 1})
	l.Fact(history.Fact{Kind: history.ClientDone, Client: 1})
	return l
}

// Who has nothing to look at says so, and who cannot look does not say that all is well.
func TestNobodyPassesWithoutHavingLooked(t *testing.T) {
	torn := idle()
	torn.Ops[0].Call, torn.Ops[0].Return = torn.Ops[0].Return, torn.Ops[0].Call // over before it began
	for _, c := range rulebook.Checkers() {
		for what, l := range map[string]*history.Log{"an empty history": {}, "one without anything to judge": idle()} {
			x := c.Check(l)
			require.Equal(t, outcome.Vacuous, x.Verdict, "%s, of %s: %v", c.Name(), what, x.Findings)
			require.Zero(t, x.Examined, c.Name())
			require.NotEmpty(t, x.Reason, c.Name())
		}
		x := c.Check(torn)
		require.Equal(t, outcome.Unknown, x.Verdict, c.Name())
		require.NotEmpty(t, x.Reason, c.Name())
	}
	require.Equal(t, outcome.Vacuous, invariants.New(invariants.Majority(3)).Check().Verdict)
}

// A rule has a name of its own, a checker that can be asked, and says what it guarantees and what endangers that.
func TestEveryRuleIsComplete(t *testing.T) {
	judges, seen := map[string]bool{}, map[string]bool{}
	for _, c := range rulebook.Checkers() {
		require.False(t, judges[c.Name()], c.Name())
		judges[c.Name()] = true
	}
	for _, r := range rulebook.Rules() {
		require.False(t, seen[r.ID], r.ID)
		seen[r.ID] = true
		require.True(t, judges[r.Checker], "%s is judged by %s, which is no checker", r.ID, r.Checker)
		require.True(t, strings.HasSuffix(r.Quote, "."), r.ID)
		require.NotEmpty(t, r.Threat, r.ID)
		require.NotEmpty(t, r.Class, r.ID)
		require.NotEmpty(t, r.Severity, r.ID)
	}
}

// Each rule is shown to fire by a test that is there.
func TestEveryRuleHasATestInWhichItFires(t *testing.T) {
	for _, r := range rulebook.Rules() {
		words := strings.Fields(rulebook.Test(r.ID)) // go test PACKAGE -run NAME
		require.Len(t, words, 5, "tests.txt does not say where %s fires", r.ID)
		files, err := filepath.Glob(filepath.Join("../..", words[2], "*_test.go"))
		require.NoError(t, err)
		name, _, _ := strings.Cut(words[4], "/")
		require.True(t, slices.ContainsFunc(files, func(file string) bool {
			source, err := os.ReadFile(file)
			return err == nil && strings.Contains(string(source), "func "+name+"(t *testing.T)")
		}), "%s has no %s", words[2], name)
	}
	require.Empty(t, rulebook.Test("no such rule"))
}

// Whatever is promised, a rule says whether it is kept; and there is one thing that ZooKeeper says it does not promise.
func TestEveryPromiseHasRules(t *testing.T) {
	known := map[string]bool{}
	for _, r := range rulebook.Rules() {
		known[r.ID] = true
	}
	for _, x := range invariants.All() {
		known[x.Name] = true
	}
	for _, p := range rulebook.Promises() {
		require.NotEmpty(t, p.Where, p.Said)
		require.Equal(t, strings.Contains(p.Said, "does not guarantee"), len(p.Rules) == 0, p.Said)
		for _, id := range p.Rules {
			require.True(t, known[id], "%q names the rule %s, which does not exist", p.Said, id)
		}
	}
	require.Len(t, rulebook.BehindRule("ME-live"), 1)
	require.Empty(t, rulebook.BehindRule("no such rule"))
}
