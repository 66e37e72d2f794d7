package codecov

import (
	"fmt"
	"go/version"
	"regexp"
)

// firstUntested is the version of Go that the build constraint of memory.go excludes.
const firstUntested = "go1.29"

// goVersion also finds the version in the name of a development build, or of one with experiments.
var goVersion = regexp.MustCompile(`go1\.\d+`)

// Supported returns an error if the counters of a program that a release of Go has built cannot be read.
func Supported(release string) error {
	if version.Compare(goVersion.FindString(release), firstUntested) >= 0 {
		return fmt.Errorf("this zoobreak cannot read the coverage counters of %s; select a release before %s with GOTOOLCHAIN", release, firstUntested)
	}
	return nil
}
