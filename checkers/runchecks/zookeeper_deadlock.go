package runchecks

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// StarvedByDeadlock reports whether a check of programs had nothing to examine in a run in which their library has deadlocked.
// That is no mistake of the test, so it must not make the run vacuous.
func StarvedByDeadlock(c outcome.Check, log *history.Log) bool {
	isItsRule := func(r checkers.Rule) bool { return r.Checker == c.Name }
	if c.Verdict != outcome.Vacuous || !slices.ContainsFunc(programs.Rules(), isItsRule) {
		return false
	}
	clients := programs.Clients().Check(log)
	isExcused := slices.ContainsFunc(clients.Excused, func(e recorded.Excused) bool { return e.Defect == defects.GoReauthDeadlock })
	return isExcused || slices.ContainsFunc(clients.Findings, func(f outcome.Finding) bool { return f.Defect == defects.GoReauthDeadlock })
}
