package fault

import "github.com/zoobreak/zoobreak/history/outcome"

// Entry counts what one clause did.
type Entry struct {
	Clause   Clause
	Seen     int // how often its trigger has happened
	Fired    int
	Mattered int  // pending events or writes that it delayed, dropped or changed
	Refused  int  // it was outside the budget
	Overdue  bool // its process has outlasted the grace period
	parts    []*int
}

// Part returns where a part of a custom fault counts what it did. Parts have counts of their own,
// because by them it is known what each has imposed.
func (e *Entry) Part() *int {
	e.parts = append(e.parts, new(int))
	return e.parts[len(e.parts)-1]
}

func (e *Entry) mattered() int {
	n := e.Mattered
	for _, part := range e.parts {
		n += *part
	}
	return n
}

// Ledger has an entry for each clause of a plan, in its order.
type Ledger []*Entry

// NewLedger arms the clauses.
func NewLedger(clauses []Clause) Ledger {
	l := make(Ledger, len(clauses))
	for i, c := range clauses {
		l[i] = &Entry{Clause: c}
	}
	return l
}

// Counts returns the ledger's lines.
func (l Ledger) Counts() []outcome.FaultCount {
	out := make([]outcome.FaultCount, len(l))
	for i, e := range l {
		out[i] = outcome.FaultCount{Clause: e.Clause.String(), Kind: string(e.Clause.Kind), Armed: 1, Fired: e.Fired, Mattered: e.mattered(), Refused: e.Refused}
		out[i].Pattern, out[i].Request, out[i].Overdue = e.Clause.Pattern, e.Clause.Request, e.Overdue
		if e.Seen < e.Clause.Nth {
			out[i].Seen = e.Seen
		}
	}
	return out
}
