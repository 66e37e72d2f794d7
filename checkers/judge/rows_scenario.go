package judge

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers/optional"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// The rows whose evidence comes from the scenario and the plan.

func (d decision) onlyIf(evidence bool) decision {
	if evidence {
		return d
	}
	return decision{}
}

func undecided(reason string) decision {
	return decision{ruling: recorded.Undecided, reason: reason, verdict: outcome.Vacuous}
}

// brokenChecker covers the whole run, because the breakdown may have changed how long that lasted.
func (j *judge) brokenChecker(*entry) decision {
	return undecided("a checker has broken down").onlyIf(j.run.BrokenChecker)
}

func (j *judge) reusedVersion(e *entry) decision {
	const reason = "knobs.first_version brought a node's version back to 0, and a write that was meant for the first version 0 " +
		"succeeded; a real service needs 2^32 writes for that"
	return undecided(reason).onlyIf(j.run.ReusedVersion.has(e.Finding))
}

func (j *judge) narrowWindow(e *entry) decision {
	const reason = "a server is still catching up, and knobs.window lets a link that stays slow carry too little for that"
	return undecided(reason).onlyIf(j.run.NarrowWindow.has(e.Finding))
}

func (j *judge) brokenServers(e *entry) decision {
	return harmless.onlyIf(j.run.BrokenServers.has(e.Finding))
}

func (j *judge) unseenExpiry(e *entry) decision {
	return harmless.onlyIf(j.run.UnseenExpiry.has(e.Finding))
}

func (j *judge) transientServer(e *entry) decision {
	return harmless.onlyIf(j.run.TransientServer.has(e.Finding))
}

// beyond covers a service that has suffered more than it promises to survive, and its clients if it has not recovered.
func (j *judge) beyond(e *entry) decision {
	exceeds := func(f history.FaultSpan) bool { return fault.Kind(f.On.Fault.Kind).Damages() }
	if !j.run.Beyond || !j.run.Lasting && !slices.ContainsFunc(j.FaultSpans(), exceeds) {
		return decision{}
	}
	isOutage := func(other *entry) bool {
		return other.Rule == "progress-after-heal" || other.Rule == "service-recovers"
	}
	return harmless.onlyIf(j.run.isOfLiveness(e.Finding) || slices.ContainsFunc(j.entries, isOutage))
}

// staggeredStart covers a test that relies on its clients starting together, as they do in all other runs.
func (j *judge) staggeredStart(e *entry) decision {
	if !j.run.Staggered || e.optional {
		return decision{}
	}
	return doubt(e, "starting the clients one after the other")
}

// skipped covers the work that a program leaves undone when it calls t.Skip. Such a test is skipped, and does not pass.
func (j *judge) skipped(e *entry) decision {
	isSkip := func(w history.Warning) bool { return w.Kind == warnings.ProgramSkipped }
	if !slices.ContainsFunc(j.End.Warnings, isSkip) {
		return decision{}
	}
	return doubt(e, "a program skipping the test")
}

func (j *judge) optionalRule(e *entry) decision {
	if e.optional && e.failure != nil && e.failure.after != "" {
		return doubt(e, causes[e.failure.after])
	}
	return decision{ruling: recorded.Doubted, warning: optional.Warning(e.Finding)}.onlyIf(e.optional)
}

func (j *judge) loggedOnly(e *entry) decision {
	return decision{ruling: recorded.Doubted, warning: optional.Warning(e.Finding)}.onlyIf(j.run.LoggedOnly.has(e.Finding))
}
