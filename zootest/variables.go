package zootest

import (
	"os"
	"strings"

	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Workers and clients execute the test up to its hunt again, so they start with the environment that the test process had at its
// start. A change that they do not repeat, such as that of an earlier test, reaches them in a variable with one of these prefixes.
const setPrefix, unsetPrefix = "ZOOTEST_SET_", "ZOOTEST_UNSET_"

var initialEnvironment = func(assignment) []string { return os.Environ() }(assigned) // after that has removed its variable

// changedVariables describes, with those prefixes, how the environment differs from the initial one.
func changedVariables() (changes []string) {
	before, now := byName(initialEnvironment), byName(os.Environ())
	for _, name := range sorting.Keys(now) {
		if old, was := before[name]; !was || old != now[name] {
			changes = append(changes, setPrefix+name+"="+now[name])
		}
	}
	for _, name := range sorting.Keys(before) {
		if _, is := now[name]; !is {
			changes = append(changes, unsetPrefix+name+"=")
		}
	}
	return changes
}

func byName(env []string) map[string]string {
	values := map[string]string{}
	for _, entry := range env {
		if name, value, _ := strings.Cut(entry, "="); name != "" {
			values[name] = value
		}
	}
	return values
}

// adoptVariables makes those changes of the test process for which this one has made none of its own, such as its t.TempDir.
func adoptVariables() {
	for _, entry := range initialEnvironment {
		carrier, value, _ := strings.Cut(entry, "=")
		name := carriedName(carrier)
		if name == carrier {
			continue
		}
		os.Unsetenv(carrier)
		old, was := byName(initialEnvironment)[name]
		switch now, is := byName(os.Environ())[name]; { // not os.LookupEnv, which go test's cache takes for an input
		case now != old || is != was:
		case strings.HasPrefix(carrier, setPrefix):
			os.Setenv(name, value)
		default:
			os.Unsetenv(name)
		}
	}
}

// carriedName returns the name without its prefix, if it has one.
func carriedName(name string) string {
	if carried, sets := strings.CutPrefix(name, setPrefix); sets {
		return carried
	}
	return strings.TrimPrefix(name, unsetPrefix)
}
