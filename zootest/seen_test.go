package zootest

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/fault"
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
	add("EveryCallFails", func(p *Process) {
		withSession(p, func(c *zk.Conn) {
			Record(p, 1, func() (string, error) { return c.Create("/ticket", nil, 0, nil) })
		})
	}, Linearizable[int, string](porcupine.Model{Init: func() any { return 0 }, Step: func(s, _, _ any) (bool, any) { return true, s }}))
	add("EveryCreateFails", func(p *Process) {
		p.Acquiring("/lock")
		withSession(p, func(c *zk.Conn) { c.Create("/missing/lock", nil, 0, zk.WorldACL(zk.PermAll)) })
	})
	add("GivesUp", func(p *Process) {
		p.Acquiring("/lock")
		if conn, err := p.Dial("tcp", p.Servers()[0], time.Second); err == nil {
			conn.Close()
			time.Sleep(time.Duration(p.Index()) * time.Second / 2)
			p.Acquired(0)
			p.Released()
		}
	}, Faults(func(*rand.Rand) []fault.Clause {
		return []fault.Clause{{Kind: fault.Isolate, Who: fault.Server(1), For: 3e9}}
	}))
	add("OnlyTheLimitation", believers, Accept("ME-belief [limitation]", "fenced"), Accept("lock-linearizable [bug]", "the same"))
}

func TestWhatAHuntSaysOfRecipes(t *testing.T) {
	slowtest.ShortSeeds(t)
	for _, c := range []struct {
		name   string
		passes bool
		says   string
	}{
		{"Fine", true, `Saw \d+ acquisitions, 0 holders lost their session or lease, \d+ updates`},
		{"Undeclared", true, `warning: Undeclared: No recipe was checked.*assertions.*did apply`},
		{"NeverAcquired", false, `a lock was requested 6 times, and acquired in no run`},
		{"EveryCallFails", true, `warning: .*every recorded call failed, even without faults: zk: invalid ACL specified`},
		{"EveryCreateFails", false, `acquired in no run: every create failed, even without faults: (?i:no ?node)`},
		{"GivesUp", false, `The test works without faults. In seed 1, these left nothing to check: .*isolate server 1`},
		{"Forgiven", true, `the acceptance of all of ME-belief hides a bug.*\n.*3 runs.*\n.*"ME-belief \[limitation\]"`},
		{"OnlyTheLimitation", false, `ME-belief \[bug\]`},
	} {
		passed, output := victim(t, t.TempDir(), "^"+c.name+"$")
		require.Equal(t, c.passes, passed, output)
		require.Regexp(t, c.says, output)
	}
}
