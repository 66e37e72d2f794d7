package fault

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAHeldGoroutineAndASyncPointNeedEachOther(t *testing.T) {
	t.Parallel()
	_, err := Parse("at 1s on syncpoint of leader 7 for 1s stall it stage goroutine")
	require.NoError(t, err)
	_, err = Parse("at 1s for 1s stall leader stage goroutine")
	require.ErrorContains(t, err, "stage goroutine needs a crash point")
	_, err = Parse("at 1s on syncpoint 7 for 1s kill leader")
	require.ErrorContains(t, err, "on syncpoint, the only fault is")
}
