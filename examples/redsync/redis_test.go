//go:build zoobreak_exact

package redsync

import (
	"strings"
	"sync"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/alicebob/miniredis/v2/server"

	"github.com/zoobreak/zoobreak/zootest"
)

// serveRedis runs a Redis without persistence. After a crash it stays away for the delay.
func serveRedis(p *zootest.Process, restartDelay time.Duration) {
	if p.Life() > 1 {
		time.Sleep(restartDelay)
	}
	m := miniredis.NewMiniRedis()
	if err := m.StartAddr(":6379"); err != nil {
		panic(err)
	}
	defer m.Close()

	// miniredis has no clock, so its keys are aged before each command of a client. The commands of a script are left
	// out: they run under the lock that FastForward takes.
	var mu sync.Mutex
	last := time.Now()
	m.Server().SetPreHook(func(_ *server.Peer, command string, _ ...string) (handled bool) {
		if command == "SET" || strings.HasPrefix(command, "EVAL") {
			mu.Lock()
			defer mu.Unlock()
			now := time.Now()
			m.FastForward(now.Sub(last))
			last = now
		}
		return false
	})
	<-p.Context().Done()
}
