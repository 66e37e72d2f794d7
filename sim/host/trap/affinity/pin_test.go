//go:build linux && (amd64 || arm64)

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
	pid := child.Process.Pid
	requireChildHas := func(processors int) {
		if _, err := os.Stat("/proc/thread-self/children"); err == nil { // an option of the kernel
			require.Equal(t, processors, processorsOf(t, pid))
		}
	}

	var p Pin
	defer p.Release()
	for range 2 {
		p.decide(time.Second, time.Second)
		require.Equal(t, 1, processorsOf(t, 0))
	}
	requireChildHas(1)
	pinned, _ := maskOf(0)

	p.decide(time.Second, 2*time.Second)
	require.Equal(t, all, processorsOf(t, 0))
	requireChildHas(all)

	pinned.applyTo(pid)
	require.Equal(t, 1, processorsOf(t, pid))
	Share(pid)
	require.Equal(t, all, processorsOf(t, pid))
}
