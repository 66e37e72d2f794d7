package transactions

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history/listappend"

	"github.com/zoobreak/zoobreak/checkers/isolation"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Recorded is a history, and where its transactions come from.
type Recorded struct {
	*isolation.History
	// Origin returns the position of a transaction's call, and who made it where or when.
	Origin func(txn int) (call uint64, text string)
}

// Judge returns the result of a history at a level, given what isolation.Check has found in it.
func (h Recorded) Judge(level isolation.Level, r *isolation.Report) outcome.Check {
	c := outcome.Check{Name: opname.Isolation, Examined: r.Committed, Findings: []outcome.Finding{}}
	c.Threats = map[string]int{opname.Overlapping: r.Overlapped}
	for _, a := range r.Anomalies {
		if !level.Forbids(a.Type) {
			c.Threats[opname.Allowed(a.Type.String())] = 1
			continue
		}
		f := h.finding(ruleOf(a.Kind), shapeOf(a.Type), a)
		f.Message = fmt.Sprintf("%s; %s forbids that", a.Summary, level)
		if a.RealTime {
			f.Headline = "Transactions contradict their order in real time"
			f.Message += fmt.Sprintf(" (%s)", a.Type)
		}
		if a.Session {
			f.Headline = "Transactions contradict their order in one process"
			f.Message += fmt.Sprintf(" (%s)", a.Type)
		}
		if level == isolation.RepeatableRead && r.Holds(isolation.SnapshotIsolation) {
			f.Message += ". The history keeps snapshot isolation, which is what PostgreSQL and some others call repeatable read; for those, name snapshot-isolation"
		}
		c.Findings = append(c.Findings, f)
	}
	switch open := r.Undecided(level); {
	case len(c.Findings) > 0:
	case len(open) > 0:
		c.Reason = fmt.Sprintf("the search for %s ran out of its budget", open[0])
	case r.Committed > 0 && r.Reads == 0:
		c.Reason = "no committed transaction read a key that has an append, so no anomaly could show"
	}
	c.Settle()
	return c
}

// shapeOf returns the part of a signature that follows the rule. It leaves out the length of a cycle, which shrinking changes.
func shapeOf(t isolation.Type) string {
	switch {
	case t.RealTime:
		return "with real-time order"
	case t.Session:
		return "with process order"
	case t.Kind == isolation.NonRepeatableRead:
		return "non-repeatable read"
	case t.Kind == isolation.Internal:
		return "own appends"
	}
	return "in committed transactions"
}

var endings = [...]string{listappend.Unknown: "outcome unknown", listappend.Committed: "committed", listappend.Aborted: "aborted"}

func (h Recorded) finding(rule Rule, shape string, a isolation.Anomaly) outcome.Finding {
	f := outcome.Finding{Checker: rule.Checker, Rule: rule.ID, Class: rule.Class, Signature: rule.ID + ": " + shape, Quote: rule.Quote, Message: a.Summary}
	keys := slices.Sorted(slices.Values(a.Keys))
	for i, txn := range a.Txns {
		call, origin := h.Origin(txn)
		ending := endings[h.Txns[txn].Status]
		if a.Edges != nil && h.Txns[txn].Status == listappend.Unknown {
			ending += ", but a read has seen it"
		}
		t := outcome.Transaction{Call: call, Origin: origin + ", " + ending, Steps: h.Describe(h.Txns[txn], keys...)}
		if a.Edges != nil {
			t.Next = &outcome.Dependency{Kind: a.Edges[i].Dependency.String(), Key: a.Edges[i].Key, Sentence: a.Edges[i].Sentence}
		}
		f.Transactions, f.Evidence = append(f.Transactions, t), append(f.Evidence, call)
	}
	slices.Sort(f.Evidence)
	return f
}
