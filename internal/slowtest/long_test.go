package slowtest

import (
	"flag"
	"testing"

	"github.com/stretchr/testify/require"
)

var rapidChecks = flag.Int("rapid.checks", 100, "stands in for rapid's flag")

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
			LongOnly(t, "it is an example")
			got.ranLong = true
		})
		require.Equal(t, want, got)
		require.Equal(t, 100, *rapidChecks, "the limit ends with the test")
	}
}
