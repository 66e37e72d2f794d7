package hunt

import (
	"bytes"
	"fmt"

	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// Order has Porcupine draw the object that says most about the finding. It is nil if no model knows any object
// of the history.
func (s *Subject) Order() (*reports.Order, error) {
	log := s.Finding.Outcome.History
	if log == nil {
		return nil, nil
	}
	x, ok := linear.Choose(s.Scenario.CheckersFor(s.Plan).ModelsOf(s.Finding.Finding), log, s.Finding.Finding.Evidence)
	if !ok {
		return nil, nil
	}
	var page bytes.Buffer
	if err := x.Draw(&page, annotations(s.Finding)); err != nil {
		return nil, fmt.Errorf("analysing: %w", err)
	}
	page.WriteString("<style>#legend svg { overflow: visible; }</style>\n") // a wide font would cut it off
	return &reports.Order{Model: x.Model, Object: x.Object, Verdict: x.Verdict, Page: page.Bytes()}, nil
}

// annotations are the faults, the roles of the servers, and what became of the clients' sessions.
func annotations(f reports.Finding) (all []linear.Annotation) {
	moments := travel.Moments(f)
	for _, s := range travel.Spans(moments) {
		from, to := moments[s.From], moments[min(s.To, len(moments)-1)]
		a := linear.Annotation{Lane: s.Of, Text: s.Now, From: from.Pos, To: max(from.Pos, to.Pos-1), Details: fmt.Sprintf("%s %s", from.At, from.Sentence())}
		switch {
		case s.Now == "":
			continue
		case s.Fault != nil: // a lane for each, since they overlap
			a.Lane, a.Text = "fault: "+s.Fault.Name, s.What
		case s.What == travel.Session:
			a.Lane = "session of " + s.Of
		case s.What != travel.Role:
			continue
		}
		all = append(all, a)
	}
	return all
}
