//go:build linux && amd64

package affinity

import (
	"math/bits"
	"os"
	"os/exec"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func processorsOf(t *testing.T, tid int) (n int) {
	m, ok := maskOf(tid)
	require.True(t, ok)
	for _, word := range m {
		n += bits.OnesCount64(word)
	}
	return n
}

func TestAProcessIsPinnedWhileItHasNoCompetitor(t *testing.T) {
	all := processorsOf(t, 0)
	if all == 1 {
		t.Skip("there is only one processor")
	}
	child := exec.Command("sleep", "60")
	require.NoError(t, child.Start())
	defer child.Wait()
	defer child.Process.Kill()
	_, unlisted := os.Stat("/proc/thread-self/children") // an option of the kernel

	var p Pin
	defer p.Release()
	for range 2 {
		p.decide(time.Second, time.Second)
		require.Equal(t, 1, processorsOf(t, 0))
	}
	if unlisted == nil {
		require.Equal(t, 1, processorsOf(t, child.Process.Pid))
	}
	Share(child.Process.Pid)
	require.Equal(t, 1, processorsOf(t, child.Process.Pid))

	p.decide(time.Second, 2*time.Second)
	require.Equal(t, all, processorsOf(t, 0))
	if unlisted != nil {
		Share(child.Process.Pid)
	}
	require.Equal(t, all, processorsOf(t, child.Process.Pid))
}
