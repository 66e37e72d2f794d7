package zootest

import (
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/hunt"
)

// kept is where plans of failures are kept, for the next run and for version control.
const kept = hunt.KeptDir

// inPackage returns the way to a path that is relative to the package, also after t.Chdir. A path that exists in the current
// directory stays as it is, because earlier releases saved plans there.
func inPackage(path string) string {
	if _, err := os.Stat(path); err == nil || filepath.IsAbs(path) || changedDir() == "" {
		return path
	}
	return filepath.Join(packageDir, path)
}

// givenPlan returns the file or the line of -zoobreak.plan.
func givenPlan() string {
	if hunt.IsLine(*planFlag) {
		return *planFlag
	}
	return inPackage(*planFlag)
}

// fileStem begins the names of a test's files. A hash keeps those of the subtests a<b and a>b apart, and those of a/b and a-b.
func fileStem(test string) string {
	name := hunt.FileName(test)
	if name != strings.Replace(test, "/", "-", 1) {
		name += fmt.Sprintf("-%04x", uint16(crc32.ChecksumIEEE([]byte(test))))
	}
	return name
}

// findingName is what the plan and the report of a finding are called.
func findingName(test string, f hunt.Found) string {
	name := fileStem(test) + "-" + f.ID()
	if f.Finding.Rule == failedRule { // all assertions have one signature, and the plan of one that was mended must stay
		name += fmt.Sprintf("-%08x", crc32.ChecksumIEEE(f.Plan.JSON()))
	}
	return name
}

// namedFor reports whether a file has a name that a plan of the test may have.
func namedFor(file, test string) bool {
	return strings.HasPrefix(hunt.FileName(filepath.Base(file)), hunt.FileName(test)+"-")
}

// keptPlans returns the files of the plans of all tests, in order.
func keptPlans() []string {
	all, _ := hunt.PlansIn(inPackage(kept)) // without the folder there are none
	return all
}

// savedPlans returns the plans that are kept for a test, in order. A file that is named for it is among them also if it
// is no plan, or that of a test for which it is not named: to run it says what is wrong.
func savedPlans(test string) []string {
	return slices.DeleteFunc(keptPlans(), func(file string) bool {
		r, err := hunt.LoadRepro(file)
		if err != nil {
			return !namedFor(file, test)
		}
		return r.Plan.Scenario != test && (!namedFor(file, test) || namedFor(file, r.Plan.Scenario))
	})
}

// gone reports whether the package is known not to have the function of a test. The source beside its plans tells, because this binary lacks
// the tests that have other build tags; where it runs without its source, nothing is known.
func gone(test string) bool {
	function, _, _ := strings.Cut(test, "/")
	return !mayBeInSources(regexp.MustCompile(`(?m)^[ \t]*func\s+` + regexp.QuoteMeta(function) + `\s*\(`))
}

// mayBeInSources is false only if the package's tests can be read, and none of them has a match.
func mayBeInSources(pattern *regexp.Regexp) bool {
	sources, _ := filepath.Glob(filepath.Join(strings.TrimSuffix(inPackage(kept), kept), "*_test.go"))
	return len(sources) == 0 || slices.ContainsFunc(sources, func(file string) bool {
		source, err := os.ReadFile(file)
		return err != nil || pattern.Match(source)
	})
}
