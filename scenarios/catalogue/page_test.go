package catalogue

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

var rewrite = flag.Bool("rewrite", false, "write docs/naive-recipes.md and naive-reports.md anew")

const page = "../../docs/naive-recipes.md"

const opening = `# Naive recipes, and ways around them

Everybody who writes a lock, an election or a queue on ZooKeeper makes some of these mistakes. Each is a small
piece of code in [recipes/naive](../recipes/naive); each breaks a promise under faults that a coordination
service does not hide; and each has a way around it, which keeps the promise under the same faults, on the very
schedules that broke the mistake.

To see one break, and what the way around makes of the same seeds:

    zoobreak hunt naive-b13
    zoobreak hunt naive-b13-fixed

The page is made by a test, from the entries beside the code and from what was measured: *first seed* is the
first that breaks it, *of* how many of the tried seeds do, and *schedule* the smallest plan that was found: the
faults, and the operations of all clients.

`

// The page of the mistakes says what their entries say, and what was measured.
func TestPageOfNaiveRecipes(t *testing.T) {
	var b strings.Builder
	b.WriteString(opening)
	b.WriteString("| | mistake | breaks | first seed | of | schedule | |\n|---|---|---|---|---|---|---|\n")
	for _, p := range Pairs() {
		m := loadMeasurement(t, p.ID)
		fmt.Fprintf(&b, "| [%s](#%s) | %s | %s | %d | %d in %d | %s, %s | [report](naive-reports.md#%[2]s) |\n", p.ID, strings.ToLower(p.ID), p.Name, p.Rule, m.First, m.Broke, m.Seeds, count(m.Faults, "fault"), count(m.Ops, "operation"))
	}
	for _, p := range Pairs() {
		fmt.Fprintf(&b, "\n## %s\n\n**%s.** %s\n\n", p.ID, sentence(p.Name), closed(p.Idea))
		fmt.Fprintf(&b, "- It breaks %s when %s.\n- What one sees: %s.\n- Instead: %s.\n", p.Rule, p.Trigger, p.Symptom, p.Fix)
		if p.Policy != "" {
			fmt.Fprintf(&b, "- It takes a client that behaves as %s does.\n", p.Policy)
		}
		fmt.Fprintf(&b, "- Seen in: %s.\n", strings.Join(p.Where, "; "))
	}
	isPage(t, page, b.String())
}

// The page of their reports says what the smallest plans come to.
func TestPageOfNaiveReports(t *testing.T) {
	slowtest.Mark(t)
	var b strings.Builder
	b.WriteString("# How each naive recipe breaks\n\nThe report of the smallest plan of each of the [mistakes](naive-recipes.md), made by a test. `zoobreak shrink`, given the\nsame plan, writes one with diagrams.\n")
	for _, p := range Pairs() {
		plan := p.smallest()
		out, _ := scenarios.Run(p.Naive, plan, scenarios.Options{History: true})
		i := slices.IndexFunc(out.Findings(), func(f outcome.Finding) bool { return f.Rule == p.Rule })
		require.GreaterOrEqual(t, i, 0, p.ID)
		found := campaign.Found{Scenario: p.Naive, Finding: out.Findings()[i], Original: plan, Plan: plan, Outcome: out}
		fmt.Fprintf(&b, "\n## %s\n\n%s.\n\n```text\n", p.ID, sentence(p.Name))
		require.NoError(t, reports.Text(&b, found.Report("zoobreak replay scenarios/catalogue/testdata/naive/"+p.ID+".json")))
		b.WriteString("```\n")
	}
	isPage(t, "../../docs/naive-reports.md", b.String())
}

func isPage(t *testing.T, page, want string) {
	t.Helper()
	if *rewrite {
		require.NoError(t, os.WriteFile(page, []byte(want), 0o644))
	}
	got, err := os.ReadFile(page)
	require.NoError(t, err)
	require.Equal(t, want, string(got), "after an intended change: go test ./scenarios/catalogue -run Page -rewrite")
}

func count(n int, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprint(n, " ", what, "s")
}

// sentence begins with a capital letter, closed ends with a full stop.
func sentence(s string) string { return strings.ToUpper(s[:1]) + s[1:] }

func closed(s string) string { return strings.TrimSuffix(s, ".") + "." }
