package reports

import (
	"fmt"
	"io"
	"strings"
)

// markdownLines is the most that a report may have, so that it fits a pull request.
const markdownLines = 60

// longestParagraph is in bytes. It keeps a report below the 65,536 characters of a comment, even if each must be escaped.
const longestParagraph = 1000

// Markdown writes the first screen of a finding with its plot, and links to the rest.
func Markdown(w io.Writer, f Finding) error {
	s := f.Screen()
	text := markdownText(f, s)
	for blockLines := briefLines; strings.Count(text, "\n") > markdownLines && blockLines > 0; blockLines /= 2 {
		s.Detail = abridged(s.Detail, blockLines)
		for i := range s.Steps {
			s.Steps[i].Block = abridged(s.Steps[i].Block, blockLines/2)
		}
		text = markdownText(f, s)
	}
	_, err := io.WriteString(w, text)
	return err
}

func markdownText(f Finding, s Screen) string {
	parts := []string{
		"# " + paragraph(f.Headline()),
		paragraph(f.afterHeadline(s)),
		paragraph(strings.Join(s.Needs, " ")),
		paragraph(s.Lead),
		codeBlock(s.Detail, 0),
		markdownSteps(f, s.Steps),
		paragraph(strings.Join(append(Aftermath(f.Finding, f.Outcome), f.Notes[:min(len(f.Notes), maxNotes)]...), " ")),
		markdownAnalysis(f.Analysis),
		markdownPlot(f),
		paragraph(strings.TrimSpace("To reproduce it (" + f.Confirmed() + "). " + f.WhereToRun())),
		fenced("sh", f.Command),
		markdownLinks(f),
	}
	var b strings.Builder
	for _, part := range parts {
		if part != "" && b.Len() > 0 {
			b.WriteString("\n")
		}
		b.WriteString(part)
	}
	return b.String()
}

// afterHeadline leaves out a message that the headline has.
func (f Finding) afterHeadline(s Screen) string {
	if f.HeadlineHasMessage() && !f.violatesNothing() {
		return f.Label()
	}
	return s.Heading
}

func paragraph(text string) string {
	if text = strings.Join(strings.Fields(text), " "); text == "" {
		return ""
	}
	return markdown(clip(text, longestParagraph)) + "\n"
}

// markdownSteps is no numbered list, because Markdown would number that anew.
func markdownSteps(f Finding, steps []Row) string {
	if len(steps) == 0 {
		return codeBlock(abridged(f.Stack(), briefLines), 0) + "No history was recorded, so there is no timeline.\n"
	}
	var b strings.Builder
	for _, s := range steps {
		fmt.Fprintf(&b, "- **%d.** %s %s", s.Number, s.At, markdown(s.Sentence()))
		if s.Site != "" {
			fmt.Fprintf(&b, " (at %s)", markdown(s.Site))
		}
		if s.Mark != "" {
			fmt.Fprintf(&b, " **(%s)**", markdown(s.Mark))
		}
		b.WriteString("\n" + codeBlock(s.Block, 2))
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

// markdownAnalysis is folded.
func markdownAnalysis(a *Analysis) string {
	if a == nil {
		return ""
	}
	return "<details><summary>What it depends on</summary>\n\n" + paragraph(strings.Join(a.Sentences(), " ")) + "\n</details>\n"
}

func markdownPlot(f Finding) string {
	if len(f.Plot) == 0 {
		return ""
	}
	return "![A plot of these steps](timeline.png)\n"
}

// markdownLinks is empty for a finding that has no directory, as in the summary of a CI job.
func markdownLinks(f Finding) string {
	if f.Dir == "" {
		return ""
	}
	return "Beside this file: [the whole report](report.html), [all steps as text](report.txt) and [the plan](plan.json).\n"
}
