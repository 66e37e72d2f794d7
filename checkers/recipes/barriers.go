package recipes

import (
	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

const (
	gateChecker  = "recipe-gate"
	phaseChecker = "recipe-phase"
)

// The rules of barriers.
const (
	GateRule     = "BARRIER-gate"
	EnterRule    = "BARRIER-enter"
	LeaveRule    = "BARRIER-leave"
	TogetherRule = "BARRIER-together"
	TellRule     = "BARRIER-tell"
)

var barrierRules = []checkers.Rule{
	{ID: GateRule, Checker: gateChecker, Quote: "No client passes a barrier that is closed during its whole call.", Class: outcome.Bug, Severity: checkers.Safety, Threat: CutWhileAsked},
	{ID: EnterRule, Checker: phaseChecker, Quote: "A client enters a round only after the required number of participants has arrived.", Class: outcome.Bug, Severity: checkers.Safety, Threat: GaveUp},
	{ID: LeaveRule, Checker: phaseChecker, Quote: "A client leaves a round only after all participants have left it.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileAsked},
	{ID: TogetherRule, Checker: phaseChecker, Quote: "When the required number of participants has arrived, the round begins for all of them.", Class: outcome.Bug, Severity: checkers.Progress, Threat: CutWhileAsked},
	{ID: TellRule, Checker: phaseChecker, Quote: "A client that a round has counted is notified that the round began.", Class: outcome.Bug, Severity: checkers.Progress, Threat: CutWhileAsked},
}

func ofBarriers() []checkers.Checker { return []checkers.Checker{Gate(), Phase()} }

// asked is about, and counts what else threatens who waits for others.
func asked(e *checkers.Evidence, r *checkers.Result, names ...string) [][]*history.Op {
	all := about(e, r, names...)
	for _, ops := range all {
		for _, op := range ops {
			if e.CutOff(op.Client, op.Call, checkers.End(op)) {
				r.Threat(CutWhileAsked, 1)
			}
			if op.Text == GaveUp {
				r.Threat(GaveUp, 1)
			}
			r.Threat(LostWhileAsked, len(e.Lost(op.Client, op.Call, checkers.End(op))))
		}
	}
	return all
}

// Gate judges gates that clients shut and open.
func Gate() checkers.Checker {
	return checkers.New(gateChecker, of(gateChecker), func(e *checkers.Evidence, r *checkers.Result) {
		for _, ops := range asked(e, r, "shut", "open", "pass") {
			for _, pass := range ops {
				if pass.Name != "pass" || pass.Status != history.OK {
					continue
				}
				r.Examined(1)
				if by := shutAllAlong(ops, pass); by != nil {
					r.Find(GateRule, "passed a shut gate", outcome.Bug, []uint64{by.Return, pass.Return}, "%s passed %s at %s, but the barrier had not been opened since %s closed it at %s",
						checkers.ClientName(pass.Client), pass.Path, pass.ReturnAt, checkers.ClientName(by.Client), by.ReturnAt)
				}
			}
		}
	})
}

// shutAllAlong returns who had shut the gate before who passes it began to, if nobody can have
// opened it since. What failed to open it may have done so, or may yet, only if nobody knows.
func shutAllAlong(ops []*history.Op, pass *history.Op) *history.Op {
	opened, by := uint64(0), (*history.Op)(nil)
	for _, op := range ops {
		switch {
		case op.Name == "open" && op.Call < pass.Return && op.Status != history.Fail:
			until := checkers.End(op)
			if op.Status != history.OK {
				until = checkers.Endless
			}
			opened = max(opened, until)
		case op.Name == "shut" && op.Status == history.OK && op.Return < pass.Call:
			if by == nil || op.Call > by.Call {
				by = op
			}
		}
	}
	if by != nil && by.Call > opened {
		return by
	}
	return nil
}
