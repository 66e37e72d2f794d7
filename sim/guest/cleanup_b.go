//go:build zoobreak_exact

package guest

import (
	_ "unsafe" // for linkname

	"github.com/zoobreak/zoobreak/sim/exact"
	"github.com/zoobreak/zoobreak/sim/host/gotest"
)

//go:linkname cleanupHook testing.exactCleanupHook
var cleanupHook func(test string, cleanup func()) bool

func init() {
	cleanupHook = func(test string, cleanup func()) bool {
		p, ok := exact.Current().(*Process)
		return ok && gotest.Claim(test, cleanup, gotest.Owner{Server: p.spec.Supervisor != nil, Killed: p.dead.Load, Enter: p.enter})
	}
}
