package runchecks

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// What the servers of one role declare about their replication must agree. Both checkers take the role of each server, by
// its number, and ignore other servers.

var (
	oneLeaderRule = checkers.Rule{
		ID: "one-leader-per-term", Checker: "leaders", Class: outcome.Bug, Severity: checkers.Safety, Threat: "election after the first",
		Quote: "At most one server of a role leads in a term.",
	}
	statesRule = checkers.Rule{
		ID: "states-agree", Checker: "states", Class: outcome.Bug, Severity: checkers.Safety, Threat: "fault before healing",
		Quote: "All servers of a role that have applied an index have the same state at it.",
	}
)

// slot is a term or an index of a role.
type slot struct {
	role   string
	number uint64
}

// OneLeaderPerTerm checks the declarations "leads TERM". One without a term claims nothing.
func OneLeaderPerTerm(roles map[int]string) checkers.Checker {
	return checkers.New(oneLeaderRule.Checker, []checkers.Rule{oneLeaderRule}, func(e *checkers.Evidence, r *checkers.Result) {
		leaders := map[slot]*history.Fact{}
		for i := range e.Facts {
			f := &e.Facts[i]
			role, known := roles[f.Server]
			if f.Kind != history.Established || f.Epoch == 0 || !known {
				continue
			}
			r.Examined(1)
			r.Threat(oneLeaderRule.Threat, min(len(leaders), 1))
			term := slot{role, uint64(f.Epoch)}
			if first := leaders[term]; first == nil {
				leaders[term] = f
			} else if first.Server != f.Server {
				r.Find(oneLeaderRule.ID, "two servers of "+role+" lead one term", outcome.Bug, []uint64{first.Seq, f.Seq},
					"%s became the leader in term %d at %s, and so did %s at %s", r.HostName(history.ServerAsClient(first.Server)), f.Epoch, first.At, r.HostName(history.ServerAsClient(f.Server)), f.At)
			}
		}
	})
}

// StatesAgree checks the declarations "applied INDEX HASH". It reports only the first difference in a role, from which the later
// ones follow. An index counts as examined when it is declared a second time.
func StatesAgree(roles map[int]string) checkers.Checker {
	return checkers.New(statesRule.Checker, []checkers.Rule{statesRule}, func(e *checkers.Evidence, r *checkers.Result) {
		states := map[slot]*history.Fact{}
		for i := range e.Facts {
			f := &e.Facts[i]
			role, known := roles[f.Server]
			if f.Kind == history.FaultOn {
				r.Threat(statesRule.Threat, 1)
			}
			if f.Kind != history.DeclaredApplied || f.Guest == nil || !known {
				continue
			}
			index := slot{role, f.Guest.Index}
			first := states[index]
			if first == nil {
				states[index] = f
				continue
			}
			if r.Examined(1); first.Guest.Data != f.Guest.Data {
				r.Find(statesRule.ID, "servers of "+role+" have different states at one index", outcome.Bug, []uint64{first.Seq, f.Seq},
					"at index %d, %s had the state %q at %s, and %s had %q at %s",
					index.number, r.HostName(history.ServerAsClient(first.Server)), first.Guest.Data, first.At, r.HostName(history.ServerAsClient(f.Server)), f.Guest.Data, f.At)
			}
		}
	})
}
