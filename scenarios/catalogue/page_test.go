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
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
)

var rewrite = flag.Bool("rewrite", false, "write docs/reference/naive-recipes.md and naive-reports.md")

const page = "../../docs/reference/naive-recipes.md"

const opening = `# Naive recipes and their fixes

These are common bugs in locks, elections and queues on ZooKeeper. Each is a short program in [recipes/naive](../../recipes/naive)
that violates a rule under ordinary faults. Each has a fix, which passes on the same plans.

    zoobreak hunt naive-b13
    zoobreak hunt naive-b13-fixed

A test generates this page. *First seed* is the first seed that fails, *failing seeds* counts failures among the seeds tried, and
*smallest plan* is the result of shrinking.

`

// The page of the mistakes says what their entries say, and what was measured.
func TestPageOfNaiveRecipes(t *testing.T) {
	var b strings.Builder
	b.WriteString(opening)
	b.WriteString("| | naive recipe | violates | first seed | failing seeds | smallest plan | |\n|---|---|---|---|---|---|---|\n")
	for _, p := range Pairs() {
		m := loadMeasurement(t, p.ID)
		fmt.Fprintf(&b, "| [%s](#%s) | %s | %s | %d | %d in %d | %s, %s | [report](naive-reports.md#%[2]s) |\n", p.ID, strings.ToLower(p.ID), p.Name, p.Rule, m.First, m.Broke, m.Seeds, count(m.Faults, "fault"), count(m.Ops, "operation"))
	}
	for _, p := range Pairs() {
		fmt.Fprintf(&b, "\n## %s\n\n**%s.** It assumes: %s\n\n", p.ID, sentence(p.Name), closed(p.Idea))
		fmt.Fprintf(&b, "- Violates: %s.\n- Trigger: %s.\n- Symptom: %s.\n- Fix: %s.\n", p.Rule, p.Trigger, p.Symptom, p.Fix)
		if p.Policy != "" {
			fmt.Fprintf(&b, "- Needs a client with the retry policy `%s`.\n", p.Policy)
		}
		fmt.Fprintf(&b, "- Seen in: %s.\n", strings.Join(p.Where, "; "))
	}
	isPage(t, page, b.String())
}

const reportsOpening = `# How each naive recipe fails

A test generates this page: the timeline of the smallest plan of each [naive recipe](naive-recipes.md). A rule's guarantee stands only in its first report.
For a whole report, replay the plan with the recipe's id. Shrinking it also writes diagrams.

    zoobreak replay scenarios/catalogue/testdata/naive/B01.json
`

// The page of their reports says what the smallest plans come to.
func TestPageOfNaiveReports(t *testing.T) {
	slowtest.Mark(t)
	var b strings.Builder
	b.WriteString(reportsOpening)
	explained := map[string]bool{}
	for _, p := range Pairs() {
		plan := p.smallest()
		out, _ := scenarios.Run(p.Naive, plan, scenarios.Options{History: true})
		i := slices.IndexFunc(out.Findings(), func(f outcome.Finding) bool { return f.Rule == p.Rule })
		require.GreaterOrEqual(t, i, 0, p.ID)
		found := campaign.Found{Scenario: p.Naive, Finding: out.Findings()[i], Original: plan, Plan: plan, Outcome: out}
		fmt.Fprintf(&b, "\n## %s\n\n%s.\n\n```text\n", p.ID, sentence(p.Name))
		b.WriteString(abridged(t, found.Report(""), explained) + "```\n")
	}
	isPage(t, "../../docs/reference/naive-reports.md", b.String())
}

// abridged returns a report without what the pages say elsewhere: its closing lines, and the explanations that it finds in
// explained. It adds the others there.
func abridged(t *testing.T, f reports.Finding, explained map[string]bool) string {
	var whole, kept strings.Builder
	require.NoError(t, reports.Text(&whole, f))
	body, _, found := strings.Cut(whole.String(), "  "+f.Shrunk()+"\n")
	require.True(t, found, whole.String())
	for line := range strings.Lines(body) {
		if !explained[line] {
			kept.WriteString(line)
		}
		if strings.HasPrefix(line, "  Guarantee:") || strings.HasPrefix(line, "  Expected:") {
			explained[line] = true
		}
	}
	return kept.String()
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
