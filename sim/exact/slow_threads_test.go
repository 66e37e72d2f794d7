//go:build zoobreak_exact

package exact_test

import (
	"sync"
	"testing"
	"time"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/zootest"
)

var findsRequest = zootest.Promise{ID: "request-pending", Quote: "A reply finds its request among the pending ones.", Class: outcome.Bug}

// caller notes a request as pending after it has sent it, unless it is careful. A timer stands for the reply.
func caller(careful bool) func(*zootest.Process) {
	return func(p *zootest.Process) {
		for ; p.Running(); time.Sleep(500 * time.Millisecond) {
			var mu sync.Mutex
			pending := careful
			time.AfterFunc(5*time.Millisecond, func() {
				mu.Lock()
				found := pending
				mu.Unlock()
				if found {
					findsRequest.Looked(p, "")
				} else {
					findsRequest.Looked(p, "the reply came first")
				}
			})
			mu.Lock()
			pending = true
			mu.Unlock()
		}
	}
}

func TestOnlyASlowGoroutineIsOvertakenByAReply(t *testing.T) {
	slowtest.ShortSeeds(t)
	world, checker, seeds := zootest.World{Clients: 1}, zootest.Judge(findsRequest.Checker()), zootest.Seeds(10)
	t.Run("naive", func(t *testing.T) {
		zootest.Hunt(t, world, caller(false), checker, seeds, zootest.SlowThreads(), zootest.Expect("request-pending"))
	})
	t.Run("naive without delays", func(t *testing.T) { zootest.Hunt(t, world, caller(false), checker, seeds) })
	t.Run("correct", func(t *testing.T) { zootest.Hunt(t, world, caller(true), checker, seeds, zootest.SlowThreads()) })
}
