package explain

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/zoobreak/zoobreak/reports/correct"
)

// width is where lines end, if a word does.
const width = 100

// Write prints an entry for people.
func (e *Entry) Write(w io.Writer) error {
	var b strings.Builder
	heading := e.Label()
	if title := correct.Title(e.Name); title != "" && (e.Kind == rule || e.Kind == invariant) {
		heading = title + ", " + heading
	}
	fmt.Fprint(&b, wrap(heading+": "+e.Summary, "", ""))
	for _, p := range e.Text {
		b.WriteString("\n")
		if strings.HasPrefix(p, "\t") {
			b.WriteString(strings.ReplaceAll("\n"+p, "\n\t", "\n      ")[1:] + "\n")
		} else {
			b.WriteString(wrap(p, "  ", "  "))
		}
	}
	e.writeSteps(&b)
	e.writeDetails(&b)
	b.WriteString("\nTry:\n")
	t := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, c := range e.Commands {
		fmt.Fprintf(t, "  %s\t# %s\n", c.Line, c.Does)
	}
	t.Flush() // a builder takes everything
	_, err := io.WriteString(w, b.String())
	return err
}

func (e *Entry) writeSteps(b *strings.Builder) {
	if len(e.Steps) == 0 {
		return
	}
	b.WriteString("\nStep by step")
	if e.StepsOf != "" {
		b.WriteString(", for " + Readable(e.StepsOf))
	}
	b.WriteString(":\n")
	for i, step := range e.Steps {
		b.WriteString(wrap(step, fmt.Sprintf("%3d. ", i+1), "     "))
	}
}

func (e *Entry) writeDetails(b *strings.Builder) {
	longest := 0
	for _, d := range e.Details {
		longest = max(longest, len(d.Label))
	}
	if longest > 0 {
		b.WriteString("\n")
	}
	for _, d := range e.Details {
		b.WriteString(wrap(d.Text, fmt.Sprintf("%-*s  ", longest+1, d.Label+":"), strings.Repeat(" ", longest+3)))
	}
}

// wrap breaks a text into lines, of which the first begins with one thing and the rest with another.
func wrap(text, first, rest string) string {
	var b strings.Builder
	line := first
	for i, word := range strings.Fields(text) {
		if i > 0 && len(line)+1+len(word) > width {
			b.WriteString(line + "\n")
			line = rest + word
			continue
		}
		if i > 0 {
			line += " "
		}
		line += word
	}
	return b.String() + line + "\n"
}
