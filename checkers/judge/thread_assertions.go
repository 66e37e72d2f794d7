package judge

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/outcome"
)

var assertionLibrary = regexp.MustCompile(`^(org\.)?(junit|opentest4j|assertj|hamcrest|testng|mockito)\.|^kotlin\.test\.`)

// requireThreadAssertions makes the rule about threads binding for a test's own assertions in Java, as pytest's plugin does for
// Python. It moves their entries to a check of the outcome.
func (j *judge) requireThreadAssertions(out *outcome.Outcome) {
	for _, e := range j.entries {
		if !e.optional || !j.isThreadAssertion(e) {
			continue
		}
		i := slices.IndexFunc(out.Checks, func(c outcome.Check) bool { return c.Name == e.Checker })
		if i < 0 {
			i, out.Checks = len(out.Checks), append(out.Checks, outcome.Check{Name: e.Checker, Verdict: outcome.Fail})
		}
		out.Checks[i].Examined++
		out.Checks[i].Findings = append(out.Checks[i].Findings, e.Finding)
		e.check, e.optional = i, false
	}
}

// isThreadAssertion is false for an assert statement of a well-known library, such as an embedded server. It is also false for a
// task that only throws, which checks nothing, unless the test expects that finding.
func (j *judge) isThreadAssertion(e *entry) bool {
	c, found := runchecks.BackgroundCrashOf(j.Log, e.Finding)
	if !found || !slices.Contains(j.run.Tests, c.Client) || c.Command != "" || e.failure == nil || e.failure.after != "" {
		return false
	}
	if c.OnPurpose && !j.run.Expected.has(e.Finding) {
		return false
	}
	x := c.Failure
	if assertionLibrary.MatchString(x.Exception) && strings.Contains(x.Exception, "Fail") { // such as ComparisonFailure
		return true
	}
	place := x.Place[strings.LastIndexByte(x.Place, '/')+1:] // without its loader
	return x.Exception == "java.lang.AssertionError" && (frames.IsUsers(frames.Java(place, "", 0)) || assertionLibrary.MatchString(place))
}
