package usermodel

import (
	"html"
	"io"
	"slices"

	"github.com/anishathalye/porcupine"

	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Counterexample returns the drawing of the first partition that is not linearizable, up to the offending call.
func (c *Checker) Counterexample(log *history.Log) (x linear.Exhibit, ok bool) {
	parts, _ := c.partitions(log) // calls that cannot be decoded have no counterexample
	for _, part := range parts {
		culprit, err := c.blame(part)
		if culprit == nil || err != nil {
			continue
		}
		draw := func(w io.Writer, notes []linear.Annotation) error {
			return c.newSearch(part, culprit.Return).draw(w, log, notes)
		}
		return linear.Exhibit{Model: c.Name(), Object: c.input, Verdict: outcome.Fail, Draw: draw}, true
	}
	return x, false
}

func (s *search) draw(w io.Writer, log *history.Log, notes []linear.Annotation) error {
	model, d := s.porcupine(), describer{model: s.model}
	model.DescribeOperation = func(input, _ any) string {
		x := input.(*call)
		return log.HostName(x.Client) + ": " + d.call(x)
	}
	// Porcupine's page takes states for markup, and all else for text.
	model.DescribeState = func(state any) string { return html.EscapeString(d.state(state)) }
	ops := s.operations()
	var lanes [][2]int
	for i, x := range s.calls {
		lane := [2]int{x.Client, x.Process}
		if !slices.Contains(lanes, lane) {
			lanes = append(lanes, lane)
		}
		ops[i].ClientId, ops[i].Return = slices.Index(lanes, lane), min(ops[i].Return, int64(s.until+1))
	}
	_, info := porcupine.CheckOperationsVerbose(model, ops, 0)
	for _, a := range notes {
		if from, to := max(a.From, s.calls[0].Call), min(a.To, s.until); from <= to {
			info.AddAnnotations([]porcupine.Annotation{{Tag: a.Lane, Start: int64(from), End: int64(to), Description: a.Text, Details: a.Details}})
		}
	}
	s.left = stepBudget // the page replays the orders that were found
	return porcupine.Visualize(model, info, w)
}
