//go:build linux && (amd64 || arm64)

package child

import (
	"runtime"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAThreadsIDIsReadWithoutAskingTheKernel(t *testing.T) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	var ids threadIDs
	own := ids.current()
	require.Equal(t, own, ids.ask())
	require.Positive(t, ids.place, "this version of Go keeps the id elsewhere, which makes each trap slower")
	assert.Equal(t, own, ids.current())

	done := make(chan struct{})
	go func() {
		defer close(done)
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		assert.NotEqual(t, own, ids.current())
		assert.EqualValues(t, syscall.Gettid(), ids.current())
	}()
	<-done
}
