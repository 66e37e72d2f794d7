package slowtest

import (
	"strings"
	"sync"
	"testing"
)

// DefaultModes are the modes of faults that strong seeds add, as a value of the setting without.
const DefaultModes = "thorough,kills,pauses"

const withoutEnv = "ZOOBREAK_WITHOUT"

// short has the names of the running tests that have asked for short seeds.
var short sync.Map

// ShortSeeds leaves the strong seeds out of the hunts of a test and its subtests, and of the commands that they start. It is for
// a test that is about something else than the default faults, and that they would slow down or upset.
func ShortSeeds(t testing.TB) {
	t.Setenv(withoutEnv, DefaultModes)
	remember(t)
}

// ParallelWithShortSeeds is t.Parallel for such a test. A parallel test cannot change its own environment, so only the commands
// that get theirs from Env have short seeds.
func ParallelWithShortSeeds(t *testing.T) {
	remember(t)
	t.Parallel()
}

func remember(t testing.TB) {
	short.Store(t.Name(), true)
	t.Cleanup(func() { short.Delete(t.Name()) })
}

// Env returns the environment for a command of a test: the variable for short seeds if the test or a parent has asked for them,
// and then the given ones, which take precedence.
func Env(t testing.TB, variables ...string) []string {
	for name, found := t.Name(), true; found; name, _, found = strings.CutLast(name, "/") {
		if _, asked := short.Load(name); asked {
			return append([]string{withoutEnv + "=" + DefaultModes}, variables...)
		}
	}
	return variables
}
