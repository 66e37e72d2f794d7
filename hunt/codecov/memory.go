//go:build !go1.29

package codecov

import (
	"sync/atomic"
	"unsafe"
)

// counterSection mirrors internal/coverage/rtcov.CovCounterBlob.
type counterSection struct {
	first *atomic.Uint32
	words uint64
}

// The public runtime/coverage cannot replace this function: it fails in test binaries, and requires -covermode=atomic.
// The build constraint limits the reference to releases that are known to have it, since a missing symbol would
// break the link of every program that imports zootest.
//
//go:linkname counterSections internal/coverage/cfile.getCovCounterList
func counterSections() []counterSection

// counterMemory returns this program's counters; there are none unless it is instrumented.
func counterMemory() []atomic.Uint32 {
	if all := counterSections(); len(all) > 0 { // the others belong to plugins
		return unsafe.Slice(all[0].first, all[0].words)
	}
	return nil
}
