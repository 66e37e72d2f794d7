package memlimit

import (
	"math"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestTheTightestLimitDecidesTheRoom(t *testing.T) {
	root := fstest.MapFS{}
	for _, step := range []struct {
		file, text string
		want       int64
	}{
		{"sys/fs/cgroup/memory.max", "max\n", math.MaxInt64},
		{"proc/self/limits", "Max data size  unlimited  unlimited  bytes\nMax address space  9000  unlimited  bytes\n", 9000},
		{"proc/self/status", "VmSize:\t  1 kB\n", 7976},
		{"sys/fs/cgroup/ci/memory.max", "5000\n", 7976},
		{"proc/self/cgroup", "0::/ci/job\n", 5000},
	} {
		root[step.file] = &fstest.MapFile{Data: []byte(step.text)}
		require.Equal(t, step.want, roomIn(root), step.file)
	}
}
