package slowtest

import (
	"flag"
	"testing"

	"github.com/stretchr/testify/require"
)

var rapidChecks = flag.Int("rapid.checks", 100, "stands in for rapid's flag")

// skipProbe notes a skip, which would otherwise be counted as a real one.
type skipProbe struct {
	testing.TB
	skipped bool
}

func (p *skipProbe) Skip(...any)          { p.skipped = true }
func (p *skipProbe) Skipf(string, ...any) { p.skipped = true }

func TestLongTestsRunAtFullSize(t *testing.T) {
	type seen struct {
		size, checks int
		ranLong      bool
	}
	for setting, want := range map[string]seen{"": {2, 10, false}, "1": {20, 100, true}} {
		t.Setenv("LONG_TESTS", setting)
		var got seen
		t.Run("LONG_TESTS="+setting, func(t *testing.T) {
			RapidChecks(t, 10)
			got.size, got.checks = Size(2, 20), *rapidChecks
			probe := &skipProbe{TB: t}
			LongOnly(probe, "it is an example")
			got.ranLong = !probe.skipped
		})
		require.Equal(t, want, got)
		require.Equal(t, 100, *rapidChecks, "the limit ends with the test")
	}
}

func TestEndToEndTestsRunOnRequest(t *testing.T) {
	for variable, want := range map[string]bool{"OTHER_TESTS": false, "E2E_TESTS": true, "LONG_TESTS": true} {
		ran := false
		t.Run(variable, func(t *testing.T) {
			t.Setenv("E2E_TESTS", "")
			t.Setenv("LONG_TESTS", "")
			t.Setenv(variable, "1")
			probe := &skipProbe{TB: t}
			EndToEnd(probe)
			ran = !probe.skipped
		})
		require.Equal(t, want, ran, variable)
	}
}
