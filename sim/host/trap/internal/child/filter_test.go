//go:build linux && (amd64 || arm64)

package child

import (
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// verdictOn interprets the filter. A test of a dangerous call must not make it: if the filter were wrong, it would take effect.
func verdictOn(policy Policy, number uint32, args ...uint32) uint32 {
	fields := map[uint32]uint32{numberField: number, archField: abi.SeccompArch}
	for i, a := range args {
		fields[arg(uint32(i))] = a
	}
	var loaded uint32
	for rest := policy.compile(); ; rest = rest[1:] {
		switch in := rest[0]; {
		case in.Code == verdict:
			return in.K
		case in.Code == load:
			loaded = fields[in.K]
		case in.Code == jumpEqual && loaded == in.K, in.Code == jumpAnyBit && loaded&in.K != 0:
			rest = rest[in.Jt:]
		default:
			rest = rest[in.Jf:]
		}
	}
}

func TestOnlyListedAdviceReachesTheKernel(t *testing.T) {
	const softOffline, invalid = 101, failWith | uint32(syscall.EINVAL)
	for advice, want := range map[uint32]uint32{
		syscall.MADV_DONTNEED: allow, madvGuardRemove: allow, madvPageOut: succeed, syscall.MADV_MERGEABLE: succeed,
		syscall.MADV_HWPOISON: invalid, softOffline: invalid, 26: invalid, ^uint32(0): invalid,
	} {
		assert.Equal(t, want, verdictOn(Policy{Native: []uint32{syscall.SYS_MADVISE}}, syscall.SYS_MADVISE, 0, 0, advice), "advice %d", advice)
	}
}

func TestHugePagesAreNotMapped(t *testing.T) {
	mmap := func(p Policy, flags uint32) uint32 {
		return verdictOn(p, syscall.SYS_MMAP, 0, 0, 0, syscall.MAP_ANONYMOUS|flags)
	}
	assert.EqualValues(t, failWith|syscall.ENOMEM, mmap(Policy{NoHugePages: true}, syscall.MAP_HUGETLB))
	assert.EqualValues(t, allow, mmap(Policy{NoHugePages: true}, syscall.MAP_PRIVATE))
	assert.EqualValues(t, allow, mmap(Policy{}, syscall.MAP_HUGETLB))
}
