package runchecks

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

func failedTestShape(test *history.FailedTest) string {
	return strings.TrimSuffix("the test "+test.Name+" fails; "+test.Cause, "; ")
}

// NameFormerFailures gives the first failure of a test that has several its former signature. Up to engine 11 the test was known by
// the failure that its runner printed first, which for pytest is that of the teardown. What users have stored must still match.
func NameFormerFailures(log *history.Log, checks []outcome.Check) {
	for _, c := range checks {
		for i := range c.Findings {
			if c.Findings[i].Rule == string(history.Crashed) {
				nameFormerFailure(log, &c.Findings[i])
			}
		}
	}
}

func nameFormerFailure(log *history.Log, f *outcome.Finding) {
	i := slices.IndexFunc(log.Facts, func(fact history.Fact) bool {
		return fact.Kind == history.ProcessFailed && slices.Contains(f.Evidence, fact.Seq)
	})
	if i < 0 || log.Facts[i].Guest.Failure.Test == nil || log.Facts[i].Guest.Failure.Further {
		return
	}
	for _, later := range log.Facts[i+1:] {
		if later.Kind != history.ProcessFailed || later.Client != log.Facts[i].Client {
			continue
		}
		x := later.Guest.Failure
		if !x.Further || x.Test == nil {
			return
		}
		if former := f.Rule + ": " + failedTestShape(x.Test); isPrintedByRunner(x.Test) && former != f.Signature {
			f.Formerly = former
		}
	}
}

// isPrintedByRunner is false for a failure that is known only from its declaration, whose report begins with its message.
func isPrintedByRunner(test *history.FailedTest) bool {
	return len(test.Report) > 0 && test.Report[0] != test.Message
}
