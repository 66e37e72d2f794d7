package overlay

import (
	_ "embed" // for the table of releases
	"go/version"
	"path"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/self"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

//go:embed releases.txt
var releaseTable string

// tested has one release of each Go version that the overlay is known to work on, oldest first. The Makefile reads
// the same file. Another release is used if every edit fits it and the result compiles.
var tested = strings.Fields(releaseTable)

func isCandidate(release string) bool { return strings.Contains(release, "rc") }

// isTested reports whether a row vouches for a release. A candidate vouches only for itself, because the runtime
// can still change before the final release.
func isTested(release string) bool {
	release, _, _ = strings.Cut(release, " ") // experiments follow a space
	return slices.ContainsFunc(tested, func(row string) bool {
		return row == release || !isCandidate(row) && version.Lang(row) == version.Lang(release)
	})
}

// recommended returns the newest tested release that is final.
func recommended() string {
	final := slices.DeleteFunc(slices.Clone(tested), isCandidate)
	return final[len(final)-1]
}

// supported is tested, for messages.
func supported() string {
	var numbers []string
	for _, row := range tested {
		if !isCandidate(row) {
			row = version.Lang(row)
		}
		numbers = append(numbers, strings.TrimPrefix(row, "go"))
	}
	last := len(numbers) - 1
	return "Go " + strings.Join(numbers[:last], ", ") + " and " + numbers[last]
}

// changedPackages returns the import paths of the packages that the overlay adds a file to or edits.
func changedPackages() []string {
	changed := map[string]bool{}
	for file := range additions() {
		changed[path.Dir(file)] = true
	}
	for _, e := range edits() {
		changed[path.Dir(e[0].file)] = true
	}
	return sorting.Keys(changed)
}

// verify compiles the changed packages of a release that is not among the tested ones. The added files use
// internals of the runtime, which can change while every edit still fits.
func (t *Toolchain) verify() error {
	if isTested(t.Release) {
		return nil
	}
	if err := self.RunBuild(t.Command("", append([]string{"build"}, changedPackages()...)...), nil); err != nil {
		return &UnfitError{t.Release, "the changed standard library", err}
	}
	return nil
}
