//go:build go1.29

package codecov

import (
	"fmt"
	"runtime"
	"sync/atomic"
)

func counterMemory() []atomic.Uint32 { return nil }

// Supported returns an error if the counters of this Go release cannot be read.
func Supported() error {
	return fmt.Errorf("this zoobreak cannot read the coverage counters of %s", runtime.Version())
}
