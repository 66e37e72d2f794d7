package overlay

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// linkerInputs is the file in which the go command lists the compiled packages for the linker. During go test it lies beside the binary.
const linkerInputs = "importcfg.link"

var errChanged = errors.New("the source has changed since this test was built, or it was built with flags that it does not record")

// checkUnchanged shows that the present source and the known flags give this very binary. It has the stock go command prepare the
// link again, and ends it there. The id of that link is a hash of all packages and flags, and the original contains its own.
func (m Machine) checkUnchanged(ctx context.Context, b TestBinary, original []byte, draft string) error {
	inputs := filepath.Join(filepath.Dir(b.File), linkerInputs)
	_, err := os.Stat(inputs)
	isOfGoTest := err == nil
	mode := []string{"-c", "-o", filepath.Join(draft, "stock.test")}
	if isOfGoTest { // whose link has other flags; with this -exec, nothing is run if the link should end
		mode = []string{"-count=1", "-exec=false"}
	}
	args := slices.Concat([]string{"test", "-x", "-vet=off"}, mode, b.Build.Args(), coverFlags(b.CoverMode, b.Covered), b.Packages)
	matches := false
	err = follow(ctx, m.command(b.Dir, args...), draft, func(s step) bool {
		if !s.links() {
			return true
		}
		id, _, _ := strings.Cut(s.value("-buildid="), "/")
		matches = id != "" && bytes.Contains(original, []byte(id+"/")) ||
			isOfGoTest && b.HasLinkerFlags && samePackages(inputs, s.linkerInputs())
		return false
	})
	if err == nil && !matches {
		return errChanged
	}
	return err
}

// samePackages compares two links without their generated main packages. Under -coverpkg those depend on all packages of the command.
func samePackages(inputs, others string) bool {
	return maps.EqualFunc(archivesIn(inputs), archivesIn(others), func(a, b string) bool {
		if a == b {
			return true
		}
		x, err := os.ReadFile(a)
		y, otherErr := os.ReadFile(b)
		return err == nil && otherErr == nil && bytes.Equal(x, y)
	}) && len(archivesIn(inputs)) > 0
}

// archivesIn returns the file of each package.
func archivesIn(inputs string) map[string]string {
	text, _ := os.ReadFile(inputs) // nothing matches an unreadable list
	archives := map[string]string{}
	for line := range strings.Lines(string(text)) {
		entry, isPackage := strings.CutPrefix(strings.TrimSpace(line), "packagefile ")
		if name, file, _ := strings.Cut(entry, "="); isPackage && !strings.HasSuffix(name, ".test") {
			archives[name] = file
		}
	}
	return archives
}
