package export

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/causality"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// ShiViz writes every event with its vector clock, as bestchai.github.io/shiviz takes it: a line that says what
// happened, and one with the host and the clock.
func ShiViz(w io.Writer, f reports.Finding) error {
	o := causality.Of(f)
	var b strings.Builder
	for i, m := range o.Events {
		clock := map[string]int{}
		for host, n := range o.Clocks[i] {
			if n > 0 {
				clock[word(o.Hosts[host])] = n
			}
		}
		line, err := json.Marshal(clock)
		if err != nil {
			return err
		}
		fmt.Fprintf(&b, "%s %s\n%s %s\n", m.At, reports.Printable(m.Text), word(m.Host), line)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// word makes one of the name of a host.
func word(host string) string { return strings.ReplaceAll(host, " ", "-") }

// Graphviz writes the story as a graph: an arrow goes from each event to those that it can have influenced, unless
// it does so by way of another.
func Graphviz(w io.Writer, f reports.Finding) error {
	o := causality.Of(f)
	events := told(o, f)
	var b strings.Builder
	b.WriteString("digraph \"happens before\" {\n  rankdir=TB;\n  node [shape=box, style=\"rounded,filled\", fillcolor=white, fontname=\"sans-serif\", fontsize=10];\n  edge [color=\"#5f6870\"];\n")
	for _, i := range events {
		m := o.Events[i]
		fmt.Fprintf(&b, "  e%d [label=%s%s];\n", i, quoted(fmt.Sprintf("%s\n%s", m.At, reports.Printable(m.Sentence()))), look(m))
	}
	for _, from := range events {
		for _, to := range events {
			if o.Before(from, to) && !between(o, events, from, to) {
				fmt.Fprintf(&b, "  e%d -> e%d;\n", from, to)
			}
		}
	}
	b.WriteString("}\n")
	_, err := io.WriteString(w, b.String())
	return err
}

// told returns the events of the story, without the steps that have no record.
// What a client does is told when it is over, and settled when it begins.
func told(o *causality.Order, f reports.Finding) (events []int) {
	seen := map[int]bool{}
	for _, s := range reports.Story(f) {
		if i := travel.Find(o.Events, s.Pos); i < len(o.Events) && o.Events[i].IsRecordOf(s) && !seen[i] {
			seen[i] = true
			events = append(events, i)
		}
	}
	return events
}

// between reports whether one event can have influenced another by way of a third.
func between(o *causality.Order, events []int, from, to int) bool {
	for _, i := range events {
		if o.Before(from, i) && o.Before(i, to) {
			return true
		}
	}
	return false
}

func look(m travel.Moment) string {
	switch {
	case m.Contradiction:
		return `, fillcolor="#d55e0040", color="#d55e00", penwidth=2`
	case m.Fault:
		return `, fillcolor="#e69f0040"`
	}
	return ""
}

// quoted is a text between quotes, in which nothing is an escape but the end of a line.
func quoted(s string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(s) + `"`
}
