package recipes

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The checker and the rules of transactions. Programs write down that a site says that it can
// commit (a Recipe, commit), or that it cannot (abort): Path is the transaction, Value how many
// sites there are, and Text is "committed" if that is what they were told.
const (
	commitChecker = "commit"

	AgreementRule = "COMMIT-AGREEMENT"
	ValidityRule  = "COMMIT-VALIDITY"
	WorkRule      = "COMMIT-WHEN-ALL"
)

var commitRules = []checkers.Rule{
	{ID: AgreementRule, Checker: commitChecker, Quote: "All participants learn the same decision.", Class: outcome.Bug, Severity: checkers.Safety, Threat: OutcomeUnknown},
	{ID: ValidityRule, Checker: commitChecker, Quote: "A transaction commits only if every participant voted yes.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileAsked},
	{ID: WorkRule, Checker: commitChecker, Quote: "A transaction commits if every participant votes yes in time and nothing fails.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Contended},
}

// transaction is what was said of one.
type transaction struct {
	can       []*history.Op // sites that said so
	cannot    bool          // somebody said so, or gave up
	committed *history.Op   // the first who was told so
	aborted   *history.Op
}

// Commit judges what sites are told to do.
func Commit() checkers.Checker {
	return checkers.New(commitChecker, of(commitChecker), func(e *checkers.Evidence, r *checkers.Result) {
		countHazards(e, r)
		for _, t := range transactions(e) {
			r.Examined(1)
			t.judge(e, r)
		}
	})
}

func transactions(e *checkers.Evidence) (all []*transaction) {
	of := map[string]*transaction{}
	for i := range e.Ops {
		op := &e.Ops[i]
		if op.Kind != history.Recipe || op.Name != "commit" && op.Name != "abort" {
			continue
		}
		t := of[string(op.Path)]
		if t == nil {
			t = &transaction{}
			of[string(op.Path)], all = t, append(all, t)
		}
		t.add(op)
	}
	return all
}

func (t *transaction) add(op *history.Op) {
	if op.Name == "commit" {
		t.can = append(t.can, op)
	}
	switch {
	case op.Name == "abort", op.Status != history.OK:
		t.cannot = true
	}
	switch {
	case op.Status != history.OK:
	case op.Text == "committed" && (t.committed == nil || op.Return < t.committed.Return):
		t.committed = op
	case op.Text != "committed" && t.aborted == nil:
		t.aborted = op
	}
}

func (t *transaction) judge(e *checkers.Evidence, r *checkers.Result) {
	if t.committed != nil && t.aborted != nil {
		r.Find(AgreementRule, "two decisions", outcome.Bug, []uint64{t.committed.Call, t.aborted.Call},
			"%s learned at %s that %s committed, but %s learned at %s that it aborted", checkers.ClientName(t.committed.Client), t.committed.ReturnAt,
			t.committed.Path, checkers.ClientName(t.aborted.Client), t.aborted.ReturnAt)
	}
	if t.committed != nil {
		said := 0
		for _, op := range t.can {
			if op.Call < t.committed.Return {
				said++
			}
		}
		if said < int(t.committed.Value) {
			r.Find(ValidityRule, "committed without a site", outcome.Bug, []uint64{t.committed.Call},
				"%s learned at %s that %s committed, but only %d of its %d participants had voted yes",
				checkers.ClientName(t.committed.Client), t.committed.ReturnAt, t.committed.Path, said, t.committed.Value)
		}
	}
	if t.aborted != nil && t.inTime() && !t.cannot && !faultBefore(e, t.aborted.Return) {
		r.Find(WorkRule, "aborted without a reason", outcome.Bug, []uint64{t.aborted.Call},
			"%s learned at %s that %s aborted, although all participants had voted yes within a second and nothing had failed",
			checkers.ClientName(t.aborted.Client), t.aborted.ReturnAt, t.aborted.Path)
	}
}

// inTime reports whether all sites said within a second that they can.
func (t *transaction) inTime() bool {
	n := len(t.can)
	return n > 0 && n == int(t.can[0].Value) && t.can[n-1].CallAt.Sub(t.can[0].CallAt) <= time.Second
}

// faultBefore reports whether a fault has begun before a position.
func faultBefore(e *checkers.Evidence, at uint64) bool {
	for i := range e.Facts {
		if f := &e.Facts[i]; f.Kind == history.FaultOn && f.Seq < at {
			return true
		}
	}
	return false
}
