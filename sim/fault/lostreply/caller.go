package lostreply

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// Caller is where a request comes from.
type Caller struct {
	// Lines are those of the user, and Library those of the recipes that they have called. Both begin with the innermost.
	Lines, Library []recorded.Line
	// OutsideBody says that the test is being set up or torn down.
	OutsideBody bool
	// TestFile is the source file of the running test, if that is of the JVM and has been found.
	TestFile string
	// Unread is set if there are no lines because the stacks of the process cannot be read.
	Unread recorded.UnreadRuntime
}

var (
	// sourceSet matches the folders of Maven and Gradle. Those below are packages, which may have any name.
	sourceSet   = regexp.MustCompile(`(?:^|/)src/([\w-]+)/(?:java|kotlin|scala|groovy)/`)
	testSet     = regexp.MustCompile(`(?i)test|^it$`)
	testSupport = regexp.MustCompile(`(^|/)(tests?/|testing/|(conftest|tests?)\.py$)`)
)

// sourceSetOf returns the name of a file's source set, or "".
func sourceSetOf(file string) string {
	if m := sourceSet.FindStringSubmatch(file); m != nil {
		return m[1]
	}
	return ""
}

// isOfTest reports whether a line is in a test, or in a file that only serves tests. Gradle allows any name for a source set,
// so that of the running test counts too.
func (c Caller) isOfTest(l recorded.Line) bool {
	if set := sourceSetOf(l.File); set != "" {
		return testSet.MatchString(set) || set != "main" && set == sourceSetOf(c.TestFile)
	}
	file := l.File
	if _, installed, found := strings.Cut(file, "-packages/"); found {
		file = installed
	} else if path.IsAbs(file) { // the folders above a project say nothing about it
		file = path.Base(file)
	}
	return frames.IsTestFile(file) || testSupport.MatchString(file)
}

// tested returns the calls from the request up to the test's own code. There are none if the request is to be spared.
func (c Caller) tested() []recorded.Line {
	if c.OutsideBody {
		return nil
	}
	if i := slices.IndexFunc(c.Lines, c.isOfTest); i >= 0 {
		return c.Lines[:i]
	}
	return c.Lines
}

// function returns the outermost of the tested calls, because its contract is the one that the test checks. In a thread of the
// code under test, it skips the methods that only run tasks.
func (c Caller) function() string {
	calls := c.tested()
	if len(calls) == len(c.Lines) {
		for len(calls) > 1 && runsTasks.MatchString(calls[len(calls)-1].Function) {
			calls = calls[:len(calls)-1]
		}
	}
	return calls[len(calls)-1].Function
}

var runsTasks = regexp.MustCompile(`(^|\.)(run|call|<module>)$`)

// describeCalls tells the call sites of one operation apart.
func describeCalls(operation string, calls ...[]recorded.Line) string {
	var places []string
	for _, l := range slices.Concat(calls...) {
		places = append(places, fmt.Sprintf("%s:%d", path.Base(l.File), l.Number))
	}
	return operation + " at " + strings.Join(places, " < ")
}
