package zootest

import (
	"errors"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// keepsJob creates /jobs, and stays until the end.
func keepsJob(p *Process) {
	withSession(p, func(conn *zk.Conn) {
		for ; p.Running(); time.Sleep(time.Second) {
			conn.Create("/jobs", nil, 0, zk.WorldACL(zk.PermAll))
		}
	})
}

// locksAlone takes a lock that no other client knows.
func locksAlone(p *Process) {
	withSession(p, func(conn *zk.Conn) {
		for ; p.Running(); time.Sleep(time.Second) {
			if _, _, err := conn.Exists("/"); err == nil && p.Index() == 1 {
				p.Acquired(0)
				p.Released()
			}
		}
	})
}

// failsAtItsEnd stops at its first error, so that only a long run without faults reaches its assertion.
func failsAtItsEnd(t *testing.T, p *Process) {
	withSession(p, func(conn *zk.Conn) {
		for range 100 {
			time.Sleep(time.Second)
			if _, _, err := conn.Children("/"); err != nil || !p.Running() {
				<-p.Context().Done()
				return
			}
		}
		t.Error("the total is wrong")
		<-p.Context().Done()
	})
}

func init() {
	add := func(name string, w World, program func(*Process), options ...Option) {
		victims = append(victims, testing.InternalTest{Name: name, F: func(t *testing.T) { Hunt(t, w, program, options...) }})
	}
	isEmpty := func(path string) Option {
		return Always("empty", func(t *Tree) error {
			if len(t.Children(path)) > 0 {
				return errors.New("it has children")
			}
			return nil
		})
	}
	add("MistypedPath", World{Clients: 1}, keepsJob, isEmpty("/Jobs"))
	add("NoDeadLetters", World{Clients: 1}, keepsJob, isEmpty("/dead"))
	add("LonelyLock", World{}, locksAlone)
	add("LonelyLockOnPurpose", World{Clients: 3}, locksAlone)
	victims = append(victims, testing.InternalTest{Name: "FailsInControl", F: func(t *testing.T) {
		Hunt(t, World{Clients: 1}, func(p *Process) { failsAtItsEnd(t, p) })
	}})
}

func TestATestThatDidNotLookHasNoVerdict(t *testing.T) {
	t.Parallel()
	for name, kind := range map[string]string{"MistypedPath": "property-untested", "LonelyLock": "lock-unshared"} {
		passed, output := victim(t, t.TempDir(), "^"+name+"$", "-zoobreak.no-faults")
		require.False(t, passed, output)
		require.Regexp(t, `no verdict: .*\n.*Remedy: .*\n.*"`+kind+`"`, output)
		require.NotContains(t, output, "bug")
		passed, output = victim(t, t.TempDir(), "^"+name+"$", "-zoobreak.no-faults", "-zoobreak.accept="+kind)
		require.True(t, passed, output)
	}
	passed, output := victim(t, t.TempDir(), "^(NoDeadLetters|LonelyLockOnPurpose)$", "-zoobreak.no-faults")
	require.True(t, passed, output)
}

func TestAFailureOfAControlRunHasAPlan(t *testing.T) {
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	passed, output := victim(t, dir, "^FailsInControl$", "-zoobreak.seeds=1..5", "-zoobreak.shrink=0")
	require.False(t, passed, output)
	require.Contains(t, output, "the total is wrong")
	require.Len(t, files(t, filepath.Join(dir, "testdata/zoobreak/FailsInControl*.json")), 1)
	passed, output = victim(t, dir, "^FailsInControl$", "-zoobreak.seeds=0")
	require.False(t, passed, output)
	require.Contains(t, output, "the total is wrong")
}
