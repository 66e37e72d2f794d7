package fault_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/sim/fault"
)

func TestSlowThreadsAsText(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"at 0s slowthread server 2 by 64ms to 25%", "at 1s slowthread client 1 by 8ms in Gate.pass:read:open visit 2"} {
		c, err := fault.Parse(text)
		require.NoError(t, err)
		require.Equal(t, text, c.String())
	}
	for text, complaint := range map[string]string{
		"slowthread client 1 by 8ms":                    "either a percentage",
		"slowthread client 1 by 8ms to 5% in a visit 1": "either a percentage",
		"slowthread client 1 by 8ms in a":               "a visit from 1",
		"slowthread client 1 by 8ms in a visit x":       "not a count",
		"slowthread client 1 by 1s to 5%":               "at most 100ms",
		"slowthread leader by 8ms to 5%":                "a host with a number",
		"reset client 1 in a visit 1":                   "only slowthread",
	} {
		_, err := fault.Parse(text)
		require.ErrorContains(t, err, complaint)
	}
}
