package page

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html/template"
	"maps"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// view is what the template shows, from top to bottom.
type view struct {
	Policy string
	Style  template.CSS
	Script template.JS

	F       reports.Finding
	Screen  reports.Screen
	Steps   []travel.Step
	Why     []reason
	Answer  []outcome.Mismatch // what a client was told, where that is wrong, and what it should have been
	Plan    string
	Diagram diagram
	Cone    *cone
	Cycle   *cycle
}

// reason is one of the events that contradict each other.
type reason struct {
	travel.Step
	Changed  []changed
	Believes []changed // what who did it thought
}

// changed is a value before and after an event.
type changed struct{ Of, What, Before, After string }

func look(f reports.Finding) view {
	model := travel.ModelOf(f)
	moments := model.Moments
	v := view{F: f, Steps: model.Steps, Answer: f.Finding.Mismatches, Plan: indented(f.Outcome.Plan), Diagram: draw(f, model)}
	v.Screen = f.Screen()
	v.Cycle = cycleOf(f.Finding.Transactions)
	v.Why = reasons(v.Steps, moments)
	v.Cone = coneOf(f.Analysis, moments)
	v.Diagram.pasts(v.Cone, moments)
	return v
}

// reasons tells of each contradicting event what it changed, and what was believed by who did it.
func reasons(steps []travel.Step, moments []travel.Moment) (all []reason) {
	state, next := travel.State{}, 0
	for _, s := range steps {
		if !s.Contradiction {
			continue
		}
		for ; next < s.Moment; next++ {
			state.Apply(moments[next].Changes)
		}
		all = append(all, reasonOf(s, moments[s.Moment], state))
	}
	return all
}

func reasonOf(s travel.Step, m travel.Moment, before travel.State) reason {
	r, then := reason{Step: s}, travel.State{m.Host: maps.Clone(before[m.Host])}
	then.Apply(m.Changes)
	for _, c := range m.Changes {
		if !travel.Passing(c) && c.State != actor.Holding && c.State != actor.Elected && c.State != actor.Leased {
			r.Changed = append(r.Changed, changed{c.Of, c.What, before[c.Of][c.What], c.Now})
		}
	}
	for _, b := range []struct{ what, label string }{{travel.Holds, "believes that it holds"}, {travel.Session, "its session"}, {travel.Lease, "its lease"}} {
		if now := then[m.Host][b.what]; now != "" {
			r.Believes = append(r.Believes, changed{What: b.label, After: now})
		}
	}
	return r
}

func indented(plan json.RawMessage) string {
	var b bytes.Buffer
	if json.Indent(&b, plan, "", "  ") != nil {
		return ""
	}
	return b.String()
}

// Say makes a text from outside harmless to read: what is no character that is seen, such as one
// that turns the direction of writing, becomes a mark. That nothing of it is HTML, the template sees to.
func (view) Say(text any) string {
	lines := strings.Split(strings.ReplaceAll(fmt.Sprint(text), "\t", "    "), "\n")
	for i := range lines {
		lines[i] = reports.Printable(lines[i])
	}
	return strings.Join(lines, "\n")
}

// line is one of a diff.
type line struct{ Kind, Text string }

// Lines takes a diff apart.
func (view) Lines(diff string) (all []line) {
	for text := range strings.Lines(diff) {
		l := line{Text: text}
		switch {
		case strings.HasPrefix(text, "---"), strings.HasPrefix(text, "+++"):
			l.Kind = "file"
		case strings.HasPrefix(text, "-"):
			l.Kind = "gone"
		case strings.HasPrefix(text, "+"):
			l.Kind = "new"
		}
		all = append(all, l)
	}
	return all
}

// Drawn reports whether a paragraph of an explanation is to be shown as it is.
func (view) Drawn(paragraph string) bool { return strings.HasPrefix(paragraph, "\t") }

// Aftermath says what followed from the finding.
func (v view) Aftermath() []string { return reports.Aftermath(v.F.Finding, v.F.Outcome) }
