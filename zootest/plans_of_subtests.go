package zootest

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
)

// planSeekers has the names of the tests that have looked for their saved plans.
var planSeekers sync.Map

// awaited has a key for each plan that a test looks at when it ends. Its subtests share that one look.
var awaited sync.Map

type awaitedPlan struct {
	by   testing.TB
	file string
}

// awaitOwner makes this test, or one above it, fail at its end if the plan's own test is gone from among them. Subtests get their
// names as they run, so that is not known earlier.
func (h *goTest) awaitOwner(file, owner string) {
	if _, err := gotest.Lineage(h.t); err != nil || owner == h.t.Name() || strings.HasPrefix(owner, "Fuzz") {
		return
	}
	tests := append([]testing.TB{h.t}, gotest.Parents(h.t)...)
	i := slices.IndexFunc(tests, func(t testing.TB) bool { return strings.HasPrefix(owner+"/", t.Name()+"/") })
	if i < 0 {
		return
	}
	above := tests[i]
	if i > 0 && owner != above.Name() && !isSpelledOut(above.Name(), tests[i-1].Name()) {
		return // names that are computed may depend on a flag or a variable
	}
	if _, isAwaited := awaited.LoadOrStore(awaitedPlan{above, file}, true); isAwaited {
		return
	}
	above.Cleanup(func() {
		if !above.Failed() && !above.Skipped() && h.isGoneFrom(above.Name(), owner) {
			above.Errorf(orphanMessage, printable.Line(file), printable.Line(owner))
		}
	})
}

// isGoneFrom is for a test that has ended. A subtest that the source still names may only have been left out this time.
func (h *goTest) isGoneFrom(test, owner string) bool {
	if owner == test {
		_, hasHunted := planSeekers.Load(test)
		return !hasHunted
	}
	for name := owner; name != test; name = name[:strings.LastIndex(name, "/")] { // one call of t.Run may add several elements
		if gotest.WasStarted(h.t, name) || isSpelledOut(test, name) {
			return false
		}
	}
	return true
}

// isSpelledOut reports whether the package's tests may have the name of a subtest as a string literal.
func isSpelledOut(test, subtest string) bool {
	name := regexp.QuoteMeta(strings.TrimPrefix(subtest, test+"/"))
	literal := regexp.MustCompile("[\"`]" + strings.ReplaceAll(name, "_", "[_ ]") + "[\"`]") // t.Run replaces spaces
	return mayBeInSources(literal)
}
