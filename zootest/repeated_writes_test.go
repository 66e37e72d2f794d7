package zootest

import (
	"cmp"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func init() {
	// Each client reads once a second, and writes 20 times a second whenever it is busy.
	add := func(name string, isBusy func(hasNewSession bool) bool) {
		victims = append(victims, testing.InternalTest{Name: name, F: func(t *testing.T) {
			Hunt(t, World{Clients: 1}, func(p *Process) {
				withSession(p, func(conn *zk.Conn) {
					var first int64
					for tick := 0; rest(p, 50*time.Millisecond); tick++ {
						first = cmp.Or(first, conn.SessionID())
						if tick%20 == 0 {
							conn.Exists("/")
						}
						if isBusy(first != conn.SessionID()) {
							conn.Set("/", nil, -1)
						}
					}
				})
			})
		}})
	}
	add("BusyAfterAnExpiry", func(hasNewSession bool) bool { return hasNewSession })
	add("AlwaysBusy", func(bool) bool { return true })
}

func TestAWriteThatOnlyAFaultSetsOffMustEnd(t *testing.T) {
	slowtest.ShortSeeds(t)
	passed, output := victim(t, t.TempDir(), "^BusyAfterAnExpiry$", "-zoobreak.seeds=1..20", "-zoobreak.shrink=0")
	require.False(t, passed, output)
	require.Contains(t, output, "client-rests: it keeps repeating a write")

	passed, output = victim(t, t.TempDir(), "^AlwaysBusy$", "-zoobreak.seeds=1..3")
	require.True(t, passed, output)
}
