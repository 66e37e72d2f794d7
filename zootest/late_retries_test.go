package zootest

import (
	"fmt"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
)

// postLetters retries each letter until it is in the outbox. A stamp stays after its letter has left, so a retry then fails.
func postLetters(p *Process, conn *zk.Conn, stamped bool) {
	for i := 0; p.Running(); i++ {
		name := fmt.Sprint(p.Index(), "-", i)
		letter := &zk.CreateRequest{Path: "/outbox/" + name, Acl: anybody}
		for err := zk.ErrUnknown; err != nil && err != zk.ErrNodeExists && p.Running(); {
			if stamped {
				_, err = conn.Multi(&zk.CreateRequest{Path: "/stamp-" + name, Acl: anybody}, letter)
			} else {
				_, err = conn.Multi(letter)
			}
		}
		time.Sleep(400 * time.Millisecond)
	}
}

// deliverLetters looks less often than a client needs to reconnect after a mere reset.
func deliverLetters(p *Process, conn *zk.Conn, delivered map[string]int) {
	for ; p.Running(); time.Sleep(200 * time.Millisecond) {
		names, _, _ := conn.Children("/outbox")
		for _, name := range names {
			if conn.Delete("/outbox/"+name, -1) == nil {
				delivered[name]++
			}
		}
	}
}

func TestARivalActsBetweenALostReplyAndItsRetry(t *testing.T) {
	for _, stamped := range []bool{false, true} {
		delivered := map[string]int{}
		s := scenario("letters", World{}.orDefault(), func(p *Process) {
			withSession(p, func(conn *zk.Conn) {
				conn.Create("/outbox", nil, 0, anybody)
				if p.Index() == 1 {
					deliverLetters(p, conn, delivered)
				} else {
					postLetters(p, conn, stamped)
				}
			})
		})
		plans := secondPlans(s, "late-retries")
		require.Len(t, plans, 1)
		out, _ := scenarios.Run(s, plans[0], scenarios.Options{History: true})
		require.NotEmpty(t, out.History.FaultSpans())
		require.NotEmpty(t, delivered)
		repeated := 0
		for _, times := range delivered {
			repeated += times - 1
		}
		assert.Equal(t, stamped, repeated == 0, "%d letters were repeated", repeated)
	}
}
