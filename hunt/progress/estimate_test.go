package progress

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestEstimate(t *testing.T) {
	require.Equal(t, "; about 9 min left, which --for would limit", Estimate(2, 20, time.Minute, "--for"))
	require.Equal(t, "; about 30 s left, which --for would limit", Estimate(10, 20, 30*time.Second, "--for"))
	require.Empty(t, Estimate(0, 20, time.Minute, "--for"))
	require.Empty(t, Estimate(19, 20, time.Minute, "--for"))
	require.Empty(t, Estimate(21, 20, time.Minute, "--for"), "a sweep goes on after the last seed")
}
