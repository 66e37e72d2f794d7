//go:build go1.29

package codecov

import "sync/atomic"

func counterMemory() []atomic.Uint32 { return nil }
