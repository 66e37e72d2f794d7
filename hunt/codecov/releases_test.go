package codecov

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALaterReleaseIsNamed(t *testing.T) {
	require.NoError(t, Supported(runtime.Version()))
	require.NoError(t, Supported("go1.25.0 X:jsonv2"))
	for _, release := range []string{firstUntested + "rc1", firstUntested + ".0", "devel go1.99-0a1b2c", "go1.100.0"} {
		require.ErrorContains(t, Supported(release), "cannot read the coverage counters of "+release)
	}
}
