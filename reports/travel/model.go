package travel

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// Model is what every view of a finding draws: the page, its diagram, the plot and the debugger. A view chooses what to
// show of it, and works out no time, host or state for itself.
//
// Each step of the timeline is exactly one moment, with the step's time, host and sentence. Only steps are marked as
// contradictions.
type Model struct {
	Moments []Moment
	Steps   []Step
	Hosts   []actor.Actor // that have a lane, in order
	Bars    []Bar         // in the order in which they begin
}

// Step is a step of the timeline, as the terminal numbers and marks it.
type Step struct {
	reports.Step
	Number int // from 1
	Mark   string
	Moment int         // its index in Model.Moments
	Place  actor.Actor // in whose lane it is drawn
}

// Bar is a state that lasts.
type Bar struct {
	Host  actor.Actor
	State actor.State
	Text  string
	Hit   []actor.Actor // by a fault

	From, To   int           // indexes in Model.Moments; To is the last one if the bar never ends
	Start, End clock.Instant // of those moments; End is clock.Never if the bar never ends
}

// ModelOf returns the model of a finding, or of a run without one.
func ModelOf(f reports.Finding) *Model {
	m := &Model{Moments: Moments(f)}
	for i := range m.Moments {
		m.Moments[i].Contradiction = false
	}
	story := reports.Story(f)
	for i, s := range story {
		m.place(s, i+1, f.Outcome.History)
		m.Steps = append(m.Steps, Step{Step: s, Number: i + 1, Mark: reports.Mark(s, story)})
	}
	for i, at := range m.Moments {
		if at.Number > 0 {
			m.Steps[at.Number-1].Moment, m.Steps[at.Number-1].Place = i, at.Place
		}
	}
	m.Hosts, m.Bars = hosts(m.Moments), bars(m.Moments)
	return m
}

// place gives a step the moment of its record. If there is none, as for a call between two processes, it adds one.
func (m *Model) place(s reports.Step, number int, log *history.Log) {
	i := Find(m.Moments, s.Pos)
	if i == len(m.Moments) || !m.Moments[i].IsRecordOf(s) {
		i = m.insert(s)
	}
	at := &m.Moments[i]
	pos := at.Pos
	at.Step, at.Number = s, number
	at.Pos = pos
	if s.Actor.IsProcess() {
		at.Place = s.Actor
	}
	at.Place = cmp.Or(at.Place, faults)
	at.Host = at.Place.NameIn(log)
}

// IsRecordOf reports whether the moment is the event that a step tells, and no other step has taken it.
func (m *Moment) IsRecordOf(s reports.Step) bool {
	return !s.Between && m.Number == 0 && m.Pos == s.Pos && m.At == s.At && m.Actor == s.Actor
}

// insert adds an empty moment at the time of a step, and returns its index. It repeats the position of the moment before
// it, so that positions stay sorted.
func (m *Model) insert(s reports.Step) (i int) {
	var added Moment
	for ; i < len(m.Moments); i++ {
		at := &m.Moments[i]
		if at.At > s.At || at.At == s.At && at.Pos > s.Pos && !at.Between {
			break
		}
		added.Pos = at.Pos
	}
	m.Moments = slices.Insert(m.Moments, i, added)
	return i
}

// hosts returns the faults and each client, resource and server. The probe counts only if it has a step.
func hosts(moments []Moment) []actor.Actor {
	all := Owners(moments, actor.Resource)
	for _, m := range moments {
		if m.Place.Kind != actor.None && (m.Place.Kind != actor.Probe || m.Number > 0) && !slices.Contains(all, m.Place) {
			all = append(all, m.Place)
		}
	}
	return actor.Sorted(all)
}

// Owners returns the actors of a kind that ever have a value.
func Owners(moments []Moment, kind actor.Kind) (all []actor.Actor) {
	for _, m := range moments {
		for _, c := range m.Changes {
			if c.Owner.Kind == kind && !slices.Contains(all, c.Owner) {
				all = append(all, c.Owner)
			}
		}
	}
	return actor.Sorted(all)
}

func bars(moments []Moment) (all []Bar) {
	for _, s := range Spans(moments) {
		if s.State == actor.Other || s.State == actor.Waiting || s.State == actor.Leased {
			continue
		}
		b := Bar{Host: s.Owner, State: s.State, Text: s.Now, From: s.From, To: s.To, Start: moments[s.From].At, End: moments[s.To].At}
		if s.Endless {
			b.End = clock.Never
		}
		if s.Fault != nil {
			b.Text, b.Hit = s.Fault.Name, s.Fault.Hit
		}
		all = append(all, b)
	}
	return all
}
