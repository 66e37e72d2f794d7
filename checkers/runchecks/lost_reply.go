package runchecks

import (
	"cmp"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault/lostreply"
)

var lostReplyRule = processRule(lostreply.Rule, outcome.Bug, checkers.Safety,
	"When the reply to a write is lost, a function either has its usual effect and result, or reports the lost connection.")

// reportLostReply reports a failure if it follows a lost reply. The signature has only the function that wrote, because one
// mistake there fails many tests, in many ways.
func reportLostReply(e *checkers.Evidence, r *checkers.Result, f *history.Fact, text string) bool {
	x, at := f.Guest.Failure, f.At
	if x.Test != nil {
		at = cmp.Or(x.Test.ReportedAt, at)
	}
	lost := lostreply.Before(e.Log, f.Client, at)
	if lost == nil || x.Kind != history.Crashed && x.Kind != history.Hung {
		return false
	}
	function := lost.Guest.Write.Function
	r.Find(lostreply.Rule, function, lostReplyRule.Class, []uint64{f.Seq}, "at %s %s", f.At, text)
	r.Headline("Test failed after a lost reply in " + function)
	return true
}
