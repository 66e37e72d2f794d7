package zootest

import (
	"os"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// pollInBackground declares nothing. After an error its loop goes on only if it is fixed, and it ends by itself at a time.
func pollInBackground(p *Process, fixed bool, until time.Duration) {
	withSession(p, func(c *zk.Conn) {
		go func() {
			for ; p.Running() && p.Elapsed() < until; time.Sleep(200 * time.Millisecond) {
				if _, _, err := c.Children("/"); err != nil && !fixed {
					return
				}
			}
		}()
		<-p.Context().Done()
	})
}

func init() {
	add := func(name string, until time.Duration) {
		victims = append(victims, testing.InternalTest{Name: name, F: func(t *testing.T) {
			Hunt(t, World{Clients: 1}, func(p *Process) { pollInBackground(p, os.Getenv("POLLER") == "fixed", until) })
		}})
	}
	add("SilentPoller", time.Hour)
	add("PollerThatEndsAnyway", 90*time.Second)
}

func TestAHabitThatStops(t *testing.T) {
	slowtest.ShortSeeds(t)
	hunt := func(dir, name string, passes bool, says string, flags ...string) {
		t.Helper()
		flags = append(flags, "-zoobreak.seeds=1..6", "-zoobreak.verbose", "-zoobreak.accept=go-zookeeper/slow-handshake")
		passed, output := victim(t, dir, "^"+name+"$", flags...)
		require.Equal(t, passes, passed, output)
		require.Regexp(t, "(?s)"+says, output)
	}
	dir := t.TempDir()
	hunt(dir, "PollerThatEndsAnyway", true, `Excused: .*habit-ends-anyway`)
	hunt(dir, "SilentPoller", true, `Accepted.*habit-stopped: list /`, "-zoobreak.accept=habit-stopped: list /")
	hunt(dir, "SilentPoller", false, `the habit "list /" stopped at.*habits_test\.go:\d+`)
	t.Setenv("POLLER", "fixed")
	hunt(dir, "SilentPoller", true, `1 saved plan and 6 seeds passed`)
}
