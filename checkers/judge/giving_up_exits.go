package judge

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// The rows about a client that has lost ZooKeeper, and exits with an error code but no trace. Many are designed to.

// mayExit reports whether an entry is such an exit, and the test allows it. One that states its longest outage allows it only
// without a session.
func (j *judge) mayExit(e *entry) bool {
	x := e.failure
	return x != nil && x.lost != nil && e.kind == recorded.OwnCheck && (x.lost.Session || !j.run.StatesOutage) && !j.run.Expected.has(e.Finding)
}

func (j *judge) isRestarted(x *failure) bool {
	return slices.ContainsFunc(j.Facts, func(f history.Fact) bool {
		return f.Kind == history.ClientStopped && f.Client == x.process && f.At == x.endedAt
	})
}

// restarted leaves the verdict to what follows the exit. A client that has first retried deep into a long outage has given up.
func (j *judge) restarted(e *entry) decision {
	if !j.mayExit(e) || !j.isRestarted(e.failure) {
		return decision{}
	}
	for _, f := range j.run.Faults {
		if f.MayReach(e.process) && !f.Late && j.bornAt(e.process, e.at) < f.On.At && f.On.At.Add(usualOutage) <= e.at && e.at <= f.End() {
			return decision{ruling: recorded.Doubted, warning: j.warning(e, excuse{proof: shown, process: e.process, at: e.at, fault: f})}
		}
	}
	return harmless
}

// notRestarted covers such an exit of a program that must finish, or in a plan of an engine without restarts. It also covers
// what follows the exit, because that may lack the program's work. Invariants must hold all the same.
func (j *judge) notRestarted(e *entry) decision {
	if e.failure != nil && e.failure.invariant || j.run.Expected.has(e.Finding) {
		return decision{}
	}
	for _, exit := range j.entries {
		if !j.mayExit(exit) || j.isRestarted(exit.failure) || exit.at > e.at {
			continue
		}
		switch x := exit.failure; {
		case x.lost.MustFinish:
			return j.leftUntested(x, "let it retry, or turn off finish, so that it is restarted")
		case j.gaveUp(exit).ruling == "":
			return j.leftUntested(x, "hunt again, because a plan of an earlier release cannot restart it")
		}
	}
	return decision{}
}

func (j *judge) leftUntested(x *failure, remedy string) decision {
	reason := fmt.Sprintf("%s lost ZooKeeper and ended with %s, so the rest of its work was not tested; %s", j.HostName(x.process), x.exit, remedy)
	return decision{ruling: recorded.Undecided, reason: reason, verdict: outcome.Unknown}
}
