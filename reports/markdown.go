package reports

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports/correct"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// maxMarkdown keeps a report below what an issue tracker accepts (65,536 characters), in
// bytes. maxRows bounds each table and list.
const (
	maxMarkdown = 60_000
	maxRows     = 30
)

// section is a part of the report that can be left out whole.
type section struct{ title, body string }

// Markdown writes the finding for pasting into an issue. What does not fit is named.
func Markdown(w io.Writer, f Finding) error {
	var b strings.Builder
	b.WriteString(introduction(f))
	for _, s := range []section{
		{"Reproduce", reproduction(f)},
		{"Details", codeBlock(f.Finding.Detail, 0)},
		{"The transactions", transactionsSection(f)},
		{"What happened", narrative(f)},
		{"Consequences", list(Aftermath(f.Finding, f.Outcome))},
		{"Output and log files", links(f.Links())},
		{"What the power losses dropped", rowsOf(f.Losses())},
		{"Diagram", chart(f)},
		{"What it depends on", list(f.Analysis.Sentences())},
		{"Background", meaning(f.Explained)},
		{"The fix", fix(f.Explained)},
		{"Results matrix of the hunt", verdictCard(f.Card)},
		{"Conditions", list(f.Conditions())},
		{"What this does not show", list(f.Caveats())},
		{"Checks", checkTable(f.Outcome.Checks)},
		{"Faults", faultTable(f.Outcome.Faults)},
		{"Plan", plan(f.Outcome.Plan)},
		{"Terms", details(f.Terms())},
	} {
		b.WriteString(s.fit(maxMarkdown - b.Len()))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// roomForNotices is kept free in every budget, so that the sections that follow can at
// least say that they were left out.
const roomForNotices = 1000

func (s section) fit(budget int) string {
	if s.body == "" {
		return ""
	}
	whole := "\n## " + s.title + "\n\n" + s.body
	if len(whole) > budget-roomForNotices {
		return fmt.Sprintf("\n## %s\n\nLeft out: its %d bytes do not fit into an issue.\n", s.title, len(s.body))
	}
	return whole
}

func introduction(f Finding) string {
	var b strings.Builder
	fmt.Fprintf(&b, "# %s\n\n", markdown(f.Headline()))
	if f.violatesNothing() {
		fmt.Fprintf(&b, "Verdict **%s**: %s\n\n", f.Kind(), markdown(f.Finding.Message))
	} else {
		fmt.Fprintf(&b, "**%s**, class *%s*, found by the checker %s: %s\n\n",
			markdown(f.RuleName()), markdown(f.Kind()), markdown(f.Finding.Checker), markdown(f.Finding.Message))
	}
	if f.Finding.Quote != "" {
		fmt.Fprintf(&b, "> %s\n\n", markdown(f.Finding.Quote))
	}
	if f.Severity != "" {
		fmt.Fprintf(&b, "Severity: %s.\n\n", markdown(f.Severity))
	}
	fmt.Fprintf(&b, "%s: %s, digest %s. %s\n", markdown(f.Origin()), markdown(f.Confirmed()), markdown(f.Outcome.Digest), f.Shrunk())
	return b.String()
}

func reproduction(f Finding) string {
	text := fenced("sh", f.Command)
	for _, c := range f.MoreCommands {
		text += "\n" + c.Label + ":\n\n" + fenced("sh", c.Text)
	}
	if f.Export != "" {
		text += "\nAs a standalone module that shows it under `go test`:\n\n" + fenced("sh", f.Export)
	}
	if f.Versions != "" {
		text += "\nFound with " + markdown(f.Versions) + ".\n"
	}
	return text
}

func verdictCard(t Table) string {
	if len(t.Rows) == 0 {
		return ""
	}
	var head []string
	for _, h := range t.Head {
		head = append(head, markdown(h))
	}
	const legend = "A run counts in the column of its hardest fault. Faults get harder to the right, and a row ends where its failure was found.\n\n"
	return legend + table(head, t.Rows) + "\n" + list(t.Notes)
}

// rowsOf renders a table whose head is the report's own text.
func rowsOf(t Table) string { return table(t.Head, t.Rows) }

func narrative(f Finding) string {
	t := tell(f)
	steps, leftOut := t.steps(), t.leftOut
	if len(steps) == 0 {
		return codeBlock(f.Stack(), 0) + "No history was recorded, so there is no timeline.\n"
	}
	var b strings.Builder
	if lead := t.lead(f); lead != "" {
		b.WriteString(markdown(lead) + "\n\n")
	}
	for i, s := range steps {
		fmt.Fprintf(&b, "%d. %s %s", i+1, s.At, markdown(s.Sentence()))
		if s.Site != "" {
			fmt.Fprintf(&b, " (at %s)", markdown(s.Site))
		}
		if m := Mark(s, steps); m != "" {
			fmt.Fprintf(&b, " **(%s)**", markdown(m))
		}
		b.WriteString("\n" + codeBlock(s.Block, len(fmt.Sprintf("%d. ", i+1))))
	}
	if leftOut > 0 {
		fmt.Fprintf(&b, "\n%s of less relevance omitted.\n", printable.Count(leftOut, "event"))
	}
	for line := range strings.Lines(t.libraryCalls(f, t.rows(), maxLibraryCalls)) {
		b.WriteString("\n" + markdown(strings.TrimSpace(line)) + "\n")
	}
	if right := f.Correct(); right != "" {
		fmt.Fprintf(&b, "\nExpected: %s\n", markdown(right))
	}
	return b.String()
}

// codeBlock fences a block, if there is one. Inside a list item it must be indented as far as the item's text.
func codeBlock(block string, spaces int) string {
	if block == "" {
		return ""
	}
	return indented(fenced("text", block), spaces)
}

func chart(f Finding) string {
	steps := Story(f)
	if len(steps) == 0 {
		return ""
	}
	return fenced("mermaid", sequence(steps, f.Outcome.History))
}

// meaning is what there is to know of the names in the finding.
func meaning(all []Explanation) string {
	var b strings.Builder
	for _, x := range all {
		fmt.Fprintf(&b, "**%s**\n\n", markdown(x.Title))
		for i, s := range x.Steps {
			fmt.Fprintf(&b, "%d. %s\n", i+1, markdown(s))
		}
		if len(x.Steps) > 0 {
			b.WriteString("\n")
		}
		b.WriteString(details(x.Details) + "\n")
	}
	return strings.TrimSuffix(b.String(), "\n")
}

func details(all []Detail) string {
	var b strings.Builder
	for _, d := range all {
		fmt.Fprintf(&b, "- %s: %s\n", markdown(d.Label), markdown(d.Text))
	}
	return b.String()
}

// fix shows code that avoids the mistake, in the place of that which makes it.
func fix(all []Explanation) string {
	for _, x := range all {
		if x.Fix != "" {
			return fenced("diff", x.Fix)
		}
	}
	return ""
}

func list(items []string) string {
	var b strings.Builder
	for i, item := range items {
		if i == maxRows {
			fmt.Fprintf(&b, "- %d more left out\n", len(items)-maxRows)
			break
		}
		fmt.Fprintf(&b, "- %s\n", markdown(item))
	}
	return b.String()
}

// table renders at most maxRows rows; cells are escaped here.
func table(header []string, rows [][]string) string {
	if len(rows) == 0 {
		return ""
	}
	var b strings.Builder
	fmt.Fprintf(&b, "| %s |\n|%s\n", strings.Join(header, " | "), strings.Repeat(" --- |", len(header)))
	for _, row := range rows[:min(len(rows), maxRows)] {
		for _, cell := range row {
			fmt.Fprintf(&b, "| %s ", markdown(output.Abridge(cell)))
		}
		b.WriteString("|\n")
	}
	if len(rows) > maxRows {
		fmt.Fprintf(&b, "\n%d more left out.\n", len(rows)-maxRows)
	}
	return b.String()
}

func checkTable(checks []outcome.Check) string {
	var rows [][]string
	for _, c := range checks {
		rows = append(rows, []string{c.Name, correct.Purpose(c), c.Verdict.String(), fmt.Sprint(c.Examined), fmt.Sprint(len(c.Findings)), c.Reason})
	}
	return table([]string{"checker", "checks that", "verdict", "examined", "findings", "remark"}, rows)
}

func faultTable(faults []outcome.FaultCount) string {
	var rows [][]string
	for _, f := range faults {
		rows = append(rows, []string{f.Clause, fmt.Sprint(f.Armed), fmt.Sprint(f.Fired), fmt.Sprint(f.Mattered), fmt.Sprint(f.Refused)})
	}
	return table([]string{"fault", "planned", "fired", "events affected", "refused"}, rows)
}

// plan shows the plan as it can be saved and replayed; half a plan would be none.
func plan(raw json.RawMessage) string {
	if len(raw) == 0 {
		return ""
	}
	var pretty bytes.Buffer
	if err := json.Indent(&pretty, raw, "", "  "); err != nil {
		return "The plan is not valid JSON and is not shown.\n"
	}
	return "<details><summary>plan.json</summary>\n\n" + fenced("json", pretty.String()) + "\n</details>\n"
}

// Caveats are the given notes, and those that follow from the numbers.
func (f Finding) Caveats() []string {
	all := append([]string{}, f.Notes...)
	if !f.Outcome.Exact {
		all = append(all, "The run is not deterministic: it includes code outside the simulator's control, so a replay may differ.")
	}
	if f.Outcome.Tier == "A" {
		all = append(all, "The stock Go runtime cannot pause a client: a partition delays its traffic and counter accesses, but its timers keep running.")
	}
	if f.Reproduced < f.Of {
		all = append(all, fmt.Sprintf("%d of %d replays did not show it.", f.Of-f.Reproduced, f.Of))
	}
	for _, c := range f.Outcome.Checks {
		if c.Verdict == outcome.Unknown || c.Verdict == outcome.Vacuous {
			all = append(all, fmt.Sprintf("The check %s is inconclusive (%s): %s.", name(c.Name), c.Verdict, c.Reason))
		}
	}
	for _, c := range f.Outcome.Faults {
		if c.Fired == 0 && f.violatesNothing() {
			all = append(all, fmt.Sprintf("The fault %s never fired, so it was not tested.", name(c.Clause)))
		} else if c.Fired == 0 {
			all = append(all, fmt.Sprintf("The fault %s never fired, so it is not a cause.", name(c.Clause)))
		}
	}
	if f.violatesNothing() {
		return append(all, "One run says nothing about other seeds.")
	}
	return append(all, "One failing run proves that the rule can be violated, not how often.")
}
