package judge

import (
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

// lostConnection excuses an existing test that fails with the error of the connection which the fault lostreply has reset.
// The code under test has then told its caller the truth, and the test was not written for that.
func (j *judge) lostConnection(e *entry) decision {
	if e.Rule != lostreply.Rule {
		return decision{}
	}
	lost := lostreply.Before(j.Log, e.process, e.at)
	if lost == nil {
		return decision{}
	}
	expired := func(f history.Fact) bool {
		return f.Kind == factkind.NotResumed && f.Client == e.process && f.At <= e.at
	}
	endedByIt := func(x failure) bool {
		return x.process == e.process && lost.At <= x.at && x.at <= e.at && x.passesOnLoss()
	}
	excusedBefore := func(first *entry) bool {
		return first.ruling == recorded.Harmless && first.failure != nil && endedByIt(*first.failure)
	}
	switch x := e.failure; {
	case x != nil && x.passesOnLoss():
		return harmless
	case x != nil && namesLoss(x.chain):
		return doubt(e, "the lost connection, which it names")
	case slices.ContainsFunc(j.Facts, expired):
		return doubt(e, "a session that was too short for the client to reconnect")
	case slices.ContainsFunc(j.threadFailures(), endedByIt), slices.ContainsFunc(j.entries, excusedBefore):
		return doubt(e, "an earlier failure with the lost connection")
	}
	return decision{}
}

// passesOnLoss reports whether the exception is that of a lost connection, or wraps or quotes one. An assertion may do so
// because the test has only caught the error, or because it has found something wrong while it handled that.
func (x failure) passesOnLoss() bool { return !x.chain[0].IsAssertion() && namesLoss(x.chain) }

// refusedRetry matches the errors with which ZooKeeper answers a write that has taken effect before.
var refusedRetry = regexp.MustCompile(`NodeExists|NoNode|BadVersion`)

// namesLoss stops at a refused retry. If a handler of the lost connection makes the retry, Python gives that as the cause.
func namesLoss(chain frames.Chain) bool {
	for _, e := range chain {
		if refusedRetry.MatchString(e.Type) {
			return false
		}
		if e.QuotesConnectionError() {
			return true
		}
	}
	return false
}
