package reports

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// Mermaid writes the story of the finding as a sequence diagram.
func Mermaid(w io.Writer, f Finding) error {
	_, err := io.WriteString(w, sequence(Story(f), f.Outcome.History))
	return err
}

// sequence draws the steps as a Mermaid sequence diagram: clients to the left, the
// servers, then the resources; faults and what servers do as notes.
func sequence(steps []Step, log *history.Log) string {
	d := diagram{ids: map[actor.Actor]string{}, names: map[actor.Actor]string{}}
	d.line("sequenceDiagram")
	d.participants(steps, log)
	for _, s := range steps {
		d.step(s, Mark(s, steps))
	}
	return d.b.String()
}

type diagram struct {
	b     strings.Builder
	ids   map[actor.Actor]string // the identifiers that the diagram uses
	names map[actor.Actor]string // of the processes that have a column
	order []string               // identifiers from left to right
}

func (d *diagram) line(format string, args ...any) {
	fmt.Fprintf(&d.b, format+"\n", args...)
}

var service = actor.Actor{Kind: actor.Service}

func (d *diagram) participants(steps []Step, log *history.Log) {
	var processes, resources []actor.Actor
	for _, s := range steps {
		if s.Actor.Kind == actor.Client {
			processes, d.names[s.Actor] = append(processes, s.Actor), s.Actor.NameIn(log)
		}
		if k := s.Target.Kind; k == actor.Server || k == actor.Client || k == actor.Probe { // a call between two hosts
			processes, d.names[s.Actor], d.names[s.Target] = append(processes, s.Actor, s.Target), s.Who, s.To
		}
		if s.Target.Kind == actor.Resource {
			resources = append(resources, s.Target)
		}
	}
	d.declare("C", actor.Sorted(processes)...)
	d.declare("S", service)
	d.declare("R", actor.Sorted(resources)...)
}

func (d *diagram) declare(prefix string, participants ...actor.Actor) {
	for _, p := range participants {
		id := fmt.Sprintf("%s%d", prefix, len(d.order)+1)
		d.ids[p] = id
		d.order = append(d.order, id)
		d.line("  participant %s as %s", id, mermaid(cmp.Or(d.names[p], p.String())))
	}
}

// step draws one step; contradicting ones stand on a coloured ground.
func (d *diagram) step(s Step, mark string) {
	if s.Contradiction {
		d.line("  rect rgba(213, 94, 0, 0.25)")
		defer d.line("  end")
	}
	from, text := "", s.Sentence()
	if d.names[s.Actor] == s.Who {
		from, text = d.ids[s.Actor], s.Text
	}
	text = s.At.String() + " " + mermaid(text)
	if mark != "" {
		text += " (" + mermaid(mark) + ")"
	}
	d.line("  %s: %s", d.link(s, from), text)
}

// link is what a step is drawn as: an arrow, or a note over those whom it concerns.
func (d *diagram) link(s Step, from string) string {
	switch {
	case s.Fault:
		return "Note over " + d.across()
	case from == "":
		return "Note over " + cmp.Or(d.ids[s.Actor], d.ids[service])
	case s.Target.Kind == actor.None:
		return "Note over " + from
	case s.Refused:
		return from + "-x" + d.ids[s.Target]
	}
	return from + "->>" + d.ids[s.Target]
}

// across names the outermost participants.
func (d *diagram) across() string {
	if len(d.order) == 1 {
		return d.order[0]
	}
	return d.order[0] + "," + d.order[len(d.order)-1]
}
