package zootest

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"
)

func init() {
	add := func(name string, program func(*Process), options ...Option) {
		hunt := func(t *testing.T) { Hunt(t, World{Clients: 2, Duration: 3 * time.Second}, program, options...) }
		victims = append(victims, testing.InternalTest{Name: name, F: hunt})
	}
	forbidden := func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			if zk.NewLock(c, "/lock", zk.WorldACL(zk.PermRead)).Lock() == nil {
				p.Acquired(0)
			}
		})
	}
	add("Undeclared", forbidden)
	add("NeverAcquired", func(p *Process) {
		p.Acquiring("/lock")
		forbidden(p)
	})
	add("OnlyTheLimitation", believers, Accept("ME-belief [limitation]", "fenced"), Accept("lock-linearizable [bug]", "the same"))
}

func TestWhatAHuntSaysOfRecipes(t *testing.T) {
	for _, c := range []struct {
		name   string
		passes bool
		says   string
	}{
		{"Fine", true, `Saw \d+ acquisitions, 0 holders lost their session or lease, \d+ updates`},
		{"Undeclared", true, `warning: Undeclared: No recipe was checked.*assertions.*did apply`},
		{"NeverAcquired", false, `a lock was requested 6 times, and acquired in no run`},
		{"Forgiven", true, `the acceptance of all of ME-belief hides a bug.*\n.*3 runs.*\n.*"ME-belief \[limitation\]"`},
		{"OnlyTheLimitation", false, `ME-belief \[bug\]`},
	} {
		passed, output := victim(t, t.TempDir(), "^"+c.name+"$")
		require.Equal(t, c.passes, passed, output)
		require.Regexp(t, c.says, output)
	}
}
