package zootest

import (
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// watchFor looks at a node once a second, and returns at its first error.
func watchFor(p *Process, rounds int) {
	withSession(p, func(conn *zk.Conn) {
		for range rounds {
			time.Sleep(time.Second)
			if _, _, err := conn.Exists("/a"); err != nil || !p.Running() {
				return
			}
			p.ViewMissing("/a")
		}
	})
}

func init() {
	add := func(name string, rounds int) {
		victims = append(victims, testing.InternalTest{Name: name, F: func(t *testing.T) {
			Hunt(t, World{Clients: 1}, func(p *Process) { watchFor(p, rounds) })
		}})
	}
	add("WatcherInItsLastRound", 2)
	add("WatcherWithRoundsLeft", 9)
}

func TestAReturnIsExcusedOnlyIfTheWorkWasDone(t *testing.T) {
	slowtest.ShortSeeds(t)
	flags := []string{"-zoobreak.seeds=1..6", "-zoobreak.verbose", "-zoobreak.accept=go-zookeeper/slow-handshake"}
	passed, output := victim(t, t.TempDir(), "^WatcherInItsLastRound$", flags...)
	require.True(t, passed, output)
	require.Regexp(t, `Excused: .*returns-anyway`, output)
	passed, output = victim(t, t.TempDir(), "^WatcherWithRoundsLeft$", flags...)
	require.False(t, passed, output)
	require.Contains(t, output, "Program returns after an error")
}
