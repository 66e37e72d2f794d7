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
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
)

var rewrite = flag.Bool("rewrite", false, "write testdata/naive-reports.txt")

// The manual links to this golden file, which has the timeline of each smallest plan.
func TestPageOfNaiveReports(t *testing.T) {
	slowtest.Mark(t)
	var b strings.Builder
	explained := map[string]bool{}
	for _, p := range Pairs() {
		plan := p.smallest()
		out, _ := scenarios.Run(p.Naive, plan, scenarios.Options{History: true})
		i := slices.IndexFunc(out.Findings(), func(f outcome.Finding) bool { return f.Rule == p.Rule })
		require.GreaterOrEqual(t, i, 0, p.ID)
		found := hunt.Found{Scenario: p.Naive, Finding: out.Findings()[i], Original: plan, Plan: plan, Outcome: out}
		fmt.Fprintf(&b, "\n== %s\n%s", p.ID, abridged(t, found.Report(""), explained))
	}
	isPage(t, "testdata/naive-reports.txt", b.String())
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
