package slowtest

import (
	"flag"
	"os"
	"strconv"
	"testing"
)

// Long reports whether tests run at full size, as in make long. It reads the environment and not a
// flag, so that it also holds in package initializers and in the processes that a test starts.
func Long() bool { return os.Getenv("LONG_TESTS") != "" }

// LongOnly skips a test, or the rest of one, outside make long. It is for tests that take many
// seconds and rarely fail.
func LongOnly(t testing.TB, reason string) {
	t.Helper()
	if !Long() {
		t.Skipf("it is a long test: run make long, or set LONG_TESTS=1\n%s", reason) // skips are counted by their first line
	}
}

// Rebuilds marks an end-to-end test that compiles zoobreak again, for tier B. The Makefile finds these calls: make test leaves
// such tests to make tier-b.
func Rebuilds(t testing.TB) {
	t.Helper()
	EndToEnd(t)
}

// EndToEnd skips a test that drives a browser, Java, a user's module or a whole hunt, unless E2E_TESTS is set, as in CI,
// or in make long. Such a test takes seconds, and the tests of its parts nearly always fail first.
func EndToEnd(t testing.TB) {
	t.Helper()
	if !thorough() {
		t.Skip("it is an end-to-end test: set E2E_TESTS=1")
	}
}

func thorough() bool { return Long() || os.Getenv("E2E_TESTS") != "" }

// Sample returns how many random cases a costly test tries: many wherever end-to-end tests run, as in CI, and otherwise few.
func Sample(few, many int) int {
	if thorough() {
		return many
	}
	return few
}

// Size returns full in make long, and quick otherwise.
func Size[T any](quick, full T) T {
	if Long() {
		return full
	}
	return quick
}

// RapidChecks limits rapid.Check to quick cases for one test, except in make long or if -rapid.checks
// is given. The limit is a global flag, so the test must not be parallel.
func RapidChecks(t testing.TB, quick int) {
	t.Helper()
	checks := flag.Lookup("rapid.checks").Value
	given := false
	flag.Visit(func(f *flag.Flag) { given = given || f.Name == "rapid.checks" })
	if Long() || given {
		return
	}
	set := func(n string) {
		if err := checks.Set(n); err != nil {
			t.Fatal(err)
		}
	}
	before := checks.String()
	t.Cleanup(func() { set(before) })
	set(strconv.Itoa(quick))
}
