package zootest

import (
	"fmt"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"
)

// polling reads a node with a timeout of a second. If it ignores that, it waits until the call returns.
func polling(ignoresTimeout, duringFaults bool) func(*Process) {
	return func(p *Process) {
		withSession(p, func(conn *zk.Conn) {
			for n := 0; p.Running(); n++ {
				if id := fmt.Sprint(n); duringFaults {
					p.WithinDuringFaults("a read returns", id, 2*time.Second)
				} else {
					p.Within("a read returns", id, 2*time.Second)
				}
				done := make(chan error, 1)
				go func() { _, _, err := conn.Exists("/a"); done <- err }()
				select {
				case <-done:
				case <-time.After(time.Second):
					if ignoresTimeout {
						<-done
					}
				}
				p.Happened("a read returns", fmt.Sprint(n))
				time.Sleep(100 * time.Millisecond)
			}
		})
	}
}

func TestALimitCanHoldDuringFaults(t *testing.T) {
	const cut = "at 2s for 6s cut client 1"
	one := World{Clients: 1}
	require.Equal(t, []string{"within"}, rulesBroken(underIn(t, one, polling(true, true), cut)))
	require.Empty(t, rulesBroken(underIn(t, one, polling(false, true), cut)))
	require.Empty(t, rulesBroken(underIn(t, one, polling(true, false), cut)))
}
