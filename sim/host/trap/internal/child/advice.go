//go:build linux && (amd64 || arm64)

package child

import (
	"syscall"

	"github.com/zoobreak/zoobreak/sim/host/abi"
)

// Advice of madvise that package syscall lacks.
const (
	madvFree                            = 8
	madvDontDump, madvDoDump            = 16, 17
	madvWipeOnFork, madvKeepOnFork      = 18, 19
	madvCold, madvPageOut               = 20, 21
	madvPopulateRead, madvPopulateWrite = 22, 23
	madvDontNeedLocked                  = 24
	madvCollapse                        = 25
	madvGuardInstall, madvGuardRemove   = 102, 103
)

// nativeAdvice concerns only the caller's own mappings. MADV_REMOVE needs a writable file, which no real file is.
var nativeAdvice = []uint32{
	syscall.MADV_DONTNEED, madvDontNeedLocked, syscall.MADV_REMOVE,
	syscall.MADV_NORMAL, syscall.MADV_RANDOM, syscall.MADV_SEQUENTIAL, syscall.MADV_WILLNEED, madvPopulateRead, madvPopulateWrite,
	syscall.MADV_DONTFORK, syscall.MADV_DOFORK, madvWipeOnFork, madvKeepOnFork, madvDontDump, madvDoDump,
	syscall.MADV_HUGEPAGE, syscall.MADV_NOHUGEPAGE, madvGuardInstall, madvGuardRemove,
}

// ignoredAdvice changes nothing that the caller can read, but would make the real machine merge, evict or compact pages.
var ignoredAdvice = []uint32{syscall.MADV_MERGEABLE, syscall.MADV_UNMERGEABLE, madvCold, madvPageOut, madvCollapse}

// filterAdvice answers madvise. Unlisted advice fails as on a kernel without it: for root, MADV_HWPOISON and MADV_SOFT_OFFLINE
// take physical memory away from the whole machine. That holds for the plans of every engine. No advice is trapped, so
// their schedules stay as they were.
func filterAdvice() (p program) {
	for _, advice := range nativeAdvice {
		p = append(p, when(arg(2), jumpEqual, advice, returns(allow))...)
	}
	if abi.FreesLazily {
		p = append(p, when(arg(2), jumpEqual, madvFree, returns(allow))...)
	}
	for _, advice := range ignoredAdvice {
		p = append(p, when(arg(2), jumpEqual, advice, returns(succeed))...)
	}
	return append(p, returns(failWith|uint32(syscall.EINVAL))...)
}
