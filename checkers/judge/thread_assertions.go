package judge

import (
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history/frames"
)

var assertionLibrary = regexp.MustCompile(`^(org\.)?(junit|opentest4j|assertj|hamcrest|testng|mockito)\.|^kotlin\.test\.`)

// isThreadAssertion reports whether an assertion of a test in Java has ended a thread. It is false for an assert statement of a
// well-known library, such as an embedded server, and for a task that only throws, which checks nothing.
func (j *judge) isThreadAssertion(e *entry) bool {
	c, found := runchecks.BackgroundCrashOf(j.Log, e.Finding)
	if !found || !slices.Contains(j.run.Tests, c.Client) || c.Command != "" || e.failure == nil || e.failure.after != "" {
		return false
	}
	if c.OnPurpose {
		return false
	}
	x := c.Failure
	if assertionLibrary.MatchString(x.Exception) && strings.Contains(x.Exception, "Fail") { // such as ComparisonFailure
		return true
	}
	place := x.Place[strings.LastIndexByte(x.Place, '/')+1:] // without its loader
	return x.Exception == "java.lang.AssertionError" && (frames.IsUsers(frames.Java(place, "", 0)) || assertionLibrary.MatchString(place))
}
