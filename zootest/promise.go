package zootest

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Promise is a rule that the program under test checks itself, such as that a value it wrote can be read back. Pass it to a
// hunt as Judge(promise.Checker()).
type Promise struct {
	ID    string        // short, for reports: WRITE-stays
	Quote string        // what is promised, in a sentence
	Class outcome.Class // who is at fault if it is violated
}

// Looked records one check of the promise, and what was wrong. Pass "" if it held. Any goroutine may call it at any time.
func (r Promise) Looked(p *Process, wrong string) {
	p.Begin(history.Op{Kind: history.Observation, Name: r.ID, Text: wrong})(history.OK, "")
}

// Checker turns the violations that programs recorded into findings with the signature "ID: seen by a program".
func (r Promise) Checker() checkers.Checker {
	rule := checkers.Rule{ID: r.ID, Checker: r.ID, Quote: r.Quote, Class: r.Class, Threat: "fault before healing"}
	return checkers.New(r.ID, []checkers.Rule{rule}, func(e *checkers.Evidence, found *checkers.Result) {
		for i := range e.Facts {
			if e.Facts[i].Kind == history.FaultOn {
				found.Threat(rule.Threat, 1)
			}
		}
		for i := range e.Ops {
			op := &e.Ops[i]
			if op.Kind != history.Observation || op.Name != r.ID {
				continue
			}
			found.Examined(1)
			if op.Text != "" {
				found.Find(r.ID, "seen by a program", r.Class, []uint64{op.Call}, "%s at %s: %s", checkers.ClientName(op.Client), op.CallAt, op.Text)
			}
		}
	})
}
