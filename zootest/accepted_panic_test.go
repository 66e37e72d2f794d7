package zootest

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func init() {
	panicsIf := func(fatal func(error) bool) func(*testing.T) {
		return func(t *testing.T) {
			Hunt(t, World{Clients: 1}, func(p *Process) {
				withSession(p, func(c *zk.Conn) {
					for ; p.Running(); time.Sleep(time.Second) {
						if _, _, err := c.Exists("/"); fatal(err) {
							panic("known")
						}
					}
				})
			}, Seeds(20), Accept("guest-panic", "known"))
		}
	}
	victims = append(victims,
		testing.InternalTest{Name: "AcceptedPanicInAllRuns", F: panicsIf(func(error) bool { return true })},
		testing.InternalTest{Name: "AcceptedPanicInSomeRuns", F: panicsIf(func(err error) bool { return err == zk.ErrNoServer })})
}

func TestARunThatAnAcceptedPanicEndsIsNoPass(t *testing.T) {
	slowtest.ShortSeeds(t)
	for name, passes := range map[string]bool{"AcceptedPanicInAllRuns": false, "AcceptedPanicInSomeRuns": true} {
		passed, output := victim(t, t.TempDir(), "^"+name+"$", "-test.v")
		require.Equal(t, passes, passed, output)
		require.Contains(t, output, "the accepted guest-panic ends its run")
	}
}
