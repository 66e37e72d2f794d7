package patterns

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var rewrite = flag.Bool("rewrite", false, "write the table of the manual")

const manualPage = "../../../docs/reference/faults.md"

// groupTitles says when the patterns of each section apply, which covers the needs that have no text.
var groupTitles = map[string]string{
	"general":   "In any test",
	"zookeeper": "[For clients of ZooKeeper](#for-clients-of-zookeeper)",
	"cluster":   "[With your own servers](#in-a-cluster)",
	"opt-in":    "[Opt-in](#opt-in-faults)",
	"replacing": "[In place of other faults](#patterns-that-replace-other-faults)",
	"threads":   "[Slow threads](../threads.md)",
	"own runs":  "In further runs; all but `fault-free` need ZooKeeper",
	"thorough":  "In further runs, with [`thorough`](#thorough)",
}

func TestTheManualListsThePatterns(t *testing.T) {
	const marker = "<!-- make docs writes this table -->\n"
	text, err := os.ReadFile(manualPage)
	require.NoError(t, err)
	require.True(t, strings.Contains(string(text), marker), "the page lacks %s", marker)
	markdown := marker + "| pattern | what happens | needs |\n|---|---|---|\n"
	for _, s := range table {
		require.Contains(t, groupTitles, s.name)
		markdown += patternRows(s)
	}
	page := regexp.MustCompile(marker+`(\|.*\n)*`).ReplaceAllLiteralString(string(text), markdown+episodeRows())
	if *rewrite {
		require.NoError(t, os.WriteFile(manualPage, []byte(page), 0o644))
		return
	}
	require.True(t, page == string(text), "%s is out of date: run make docs", manualPage)
}

func patternRows(s section) string {
	shared := slices.Clone(s.rows[0].Needs)
	for _, p := range s.rows {
		shared = slices.DeleteFunc(shared, func(n Need) bool { return !hasNeed(p.Needs, n) })
	}
	markdown := fmt.Sprintf("| | **%s** | %s |\n", groupTitles[s.name], needsText(shared, nil))
	for _, p := range s.rows {
		markdown += fmt.Sprintf("| `%s` | %s | %s |\n", p.Name, p.Summary, needsText(p.Needs, shared))
	}
	return markdown
}

func episodeRows() string {
	markdown := "| | **The [episodes](#during-recovery) of `storm` and `episode`** | |\n"
	for _, k := range episodeKinds {
		markdown += fmt.Sprintf("| `%s` | %s | %s |\n", k.name, k.summary, needsText(k.needs, nil))
	}
	return markdown
}

func hasNeed(needs []Need, n Need) bool {
	return slices.ContainsFunc(needs, func(other Need) bool { return other.Text == n.Text })
}

func needsText(needs, except []Need) string {
	var texts []string
	for _, n := range needs {
		if n.Text != "" && !hasNeed(except, n) {
			texts = append(texts, n.Text)
		}
	}
	return strings.Join(texts, ", ")
}
