package patterns

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var rewrite = flag.Bool("rewrite", false, "write the tables of the manual")

const manualPage = "../../../docs/reference/faults.md"

func TestTheManualListsThePatterns(t *testing.T) {
	text, err := os.ReadFile(manualPage)
	require.NoError(t, err)
	page := string(text)
	replace := func(name, markdown string) {
		marker := "<!-- make docs writes this table: " + name + " -->\n"
		require.True(t, strings.Contains(page, marker), "the page lacks %s", marker)
		page = regexp.MustCompile(marker+`(\|.*\n)*`).ReplaceAllLiteralString(page, marker+markdown)
	}
	for _, s := range table {
		replace(s.name, patternTable(s.rows))
	}
	replace("episodes", episodeTable())
	if *rewrite {
		require.NoError(t, os.WriteFile(manualPage, []byte(page), 0o644))
		return
	}
	require.True(t, page == string(text), "%s is out of date: run make docs", manualPage)
}

func patternTable(rows []*Pattern) string {
	markdown := "| pattern | what happens | seeds | needs |\n|---|---|---|---|\n"
	for _, p := range rows {
		share := fmt.Sprintf("%d in %d", p.Share.Turns, p.Share.Seeds)
		if p.Share == always {
			share = "all"
		}
		for other, word := p.Unless, "without"; other != nil; other, word = other.Unless, "or" {
			share += fmt.Sprintf(" %s `%s`", word, other.Name)
		}
		markdown += fmt.Sprintf("| `%s` | %s | %s | %s |\n", p.Name, p.Summary, share, needsText(p.Needs))
	}
	return markdown
}

func episodeTable() string {
	markdown := "| episode | what happens | weight | needs |\n|---|---|---|---|\n"
	for _, k := range episodeKinds {
		markdown += fmt.Sprintf("| `%s` | %s | %d | %s |\n", k.name, k.summary, k.weight, needsText(k.needs))
	}
	return markdown
}

func needsText(needs []Need) string {
	var texts []string
	for _, n := range needs {
		if n.Text != "" {
			texts = append(texts, n.Text)
		}
	}
	return strings.Join(texts, ", ")
}
