package zootest

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
)

// writesOnApache keeps writing a node, so that the checkers of the servers have something to examine.
func writesOnApache(t *testing.T) {
	Hunt(t, World{Clients: 1, Duration: 3 * time.Second, Apache: true}, func(p *Process) {
		c, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		if err != nil {
			return
		}
		defer c.Close()
		for ; p.Running(); time.Sleep(300 * time.Millisecond) {
			c.Create("/job-", nil, zk.FlagSequence, zk.WorldACL(zk.PermAll))
		}
	})
}

func init() { victims = append(victims, testing.InternalTest{Name: "OnApache", F: writesOnApache}) }

func TestAHuntOnApachesServers(t *testing.T) {
	slowtest.LongOnly(t, "each run starts three JVMs")
	realproc.Need(t)
	slowtest.ShortSeeds(t)
	if _, err := apachezk.ClassPath(); err != nil {
		t.Skip("needs Apache ZooKeeper")
	}
	if !netns.Enter(t) {
		return
	}
	passed, output := victim(t, t.TempDir(), "^OnApache$", "-zoobreak.seeds=1..1", "-zoobreak.verbose")
	require.True(t, passed, output)
	require.Regexp(t, `server-log +1 clean`, output)
}

func TestApachesServersWithoutJavaAreAnError(t *testing.T) {
	realproc.Need(t)
	t.Setenv("JAVA_HOME", t.TempDir())
	passed, output := victim(t, t.TempDir(), "^OnApache$")
	require.False(t, passed, output)
	require.Contains(t, output, "World.Apache: ")
}
