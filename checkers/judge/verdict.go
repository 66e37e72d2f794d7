package judge

import "github.com/zoobreak/zoobreak/history/outcome"

// Needs is what a run must have done to pass, besides its checks. The zero value is nothing.
type Needs struct {
	Ops int // that have succeeded
	// NoFault lets it pass although none of its faults has fired.
	NoFault bool
	// Undone, if set, says what its programs have begun and never completed.
	Undone string
}

// Settle sets the verdict of a run from its checks.
func Settle(out *outcome.Outcome, n Needs) {
	out.Settle(n.Ops)
	if n.NoFault && out.Verdict == outcome.Vacuous {
		withoutFaults := *out
		withoutFaults.Faults = nil
		withoutFaults.Settle(0)
		out.Verdict, out.Reason = withoutFaults.Verdict, withoutFaults.Reason
	}
	if n.Undone != "" && out.Verdict == outcome.Pass {
		out.Verdict, out.Reason = outcome.Vacuous, n.Undone
	}
}

// Withhold takes the verdict from a run that has not tested what it was meant to. Its findings stay.
func Withhold(out *outcome.Outcome, reason string) {
	out.Verdict, out.Reason = outcome.Unknown, reason
}

// FailLoad leaves a run without faults vacuous, because one of its loads has got only errors.
func FailLoad(out *outcome.Outcome) {
	out.Verdict, out.Reason, out.Setup = outcome.Vacuous, out.FailedLoad.What(), out.FailedLoad
}
