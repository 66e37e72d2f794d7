package zootest

import (
	"io"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestAfterAOneSidedResetAServerHasTwoConnectionsOfOneClient(t *testing.T) {
	twice := func(clause string) bool {
		var open atomic.Int32
		var both atomic.Bool
		serve := func(p *Process) {
			listener, _ := p.Listen("tcp", ":7000")
			go func() { <-p.Context().Done(); listener.Close() }()
			for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
				both.CompareAndSwap(false, open.Add(1) > 1)
				go func() {
					io.Copy(io.Discard, conn)
					conn.Close()
					open.Add(-1)
				}()
			}
		}
		underIn(t, World{Clients: 2}, func(p *Process) {
			if p.Index() == 1 {
				serve(p)
				return
			}
			for time.Sleep(100 * time.Millisecond); p.Running(); time.Sleep(100 * time.Millisecond) {
				conn, err := p.Dial("tcp", p.Hosts()[0]+":7000", time.Second)
				for err == nil && p.Running() {
					_, err = conn.Write([]byte("alive"))
					time.Sleep(time.Second)
				}
				if conn != nil {
					conn.Close()
				}
			}
		}, clause)
		assert.Zero(t, open.Load(), "the server is told when the faults end")
		return both.Load()
	}
	assert.False(t, twice("at 2.5s reset client 2"))
	assert.True(t, twice("at 2.5s for 1m reset client 2"))
}
