package zootest_test

import (
	"errors"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

// rejoining creates its node again in each new session. If that takes longer than its patience, it never tries again.
func rejoining(patience time.Duration) func(*zootest.Process) {
	return func(p *zootest.Process) {
		conn, _, err := zk.Connect(p.Servers(), 4*time.Second, zk.WithDialer(p.Dial), zk.WithLogger(p))
		if err != nil {
			return
		}
		defer conn.Close()
		var joined int64
		var began time.Time
		for ; p.Running(); time.Sleep(200 * time.Millisecond) {
			session := conn.SessionID()
			if session == joined || conn.State() != zk.StateHasSession {
				continue
			}
			if began.IsZero() {
				began = time.Now()
			} else if time.Since(began) > patience {
				continue
			}
			if _, err := conn.Create("/member", nil, zk.FlagEphemeral, zk.WorldACL(zk.PermAll)); err == nil {
				joined, began = session, time.Time{}
			}
		}
	}
}

func TestAThoroughHuntOutlastsTheRetriesOfARecovery(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	inScratchDir(t)
	isMember := zootest.Eventually("it is a member", func(tree *zootest.Tree) error {
		if !tree.Get("/member").Exists() {
			return errors.New("its node is missing")
		}
		return nil
	})
	w := zootest.World{Clients: 1}
	t.Run("patient", func(t *testing.T) {
		zootest.Hunt(t, w, rejoining(time.Hour), isMember, zootest.Seeds(10), zootest.Thorough())
	})
	t.Run("not thorough", func(t *testing.T) { zootest.Hunt(t, w, rejoining(2*time.Minute), isMember, zootest.Seeds(10)) })
	t.Run("gives up", func(t *testing.T) {
		zootest.Hunt(t, w, rejoining(2*time.Minute), isMember, zootest.Seeds(10), zootest.Thorough(), zootest.Expect("eventually"))
	})
}
