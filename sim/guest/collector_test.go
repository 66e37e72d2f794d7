package guest

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALargeLiveHeapIsNotCollectedAgainUntilItHasDoubled(t *testing.T) {
	require.False(t, isDue(heapLimit, 0))
	require.True(t, isDue(heapLimit+1, heapLimit/4))
	require.False(t, isDue(heapLimit+2, heapLimit+1))
	require.True(t, isDue(2*heapLimit+3, heapLimit+1))
}
