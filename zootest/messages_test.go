package zootest_test

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/zootest"
)

// runWithFault runs a cluster under one fault, by the rules of an engine. Engine 0 is the latest.
func runWithFault(t *testing.T, c zootest.Cluster, clause string, engine int) *outcome.Outcome {
	t.Helper()
	only, err := fault.Parse(clause)
	require.NoError(t, err)
	s := c.Scenario().WithoutFaults()
	p := s.Draw(1)
	p.Faults, p.Mixed = []fault.Clause{only}, 0
	if engine != 0 {
		p.Engine = engine
	}
	require.NoError(t, s.Admit(p))
	out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
	return out
}

// exchange is a server and a client with two connections, on each of which they exchange three requests and replies.
type exchange struct {
	mu      sync.Mutex
	partial []int // how much of a message was read before a reset
	replies int
}

const requestSize, replySize = 20, 30

func (x *exchange) read(conn net.Conn, size int) (whole bool) {
	n, err := io.ReadFull(conn, make([]byte, size))
	x.mu.Lock()
	defer x.mu.Unlock()
	if n > 0 && errors.Is(err, syscall.ECONNRESET) {
		x.partial = append(x.partial, n)
	}
	if n == replySize {
		x.replies++
	}
	return err == nil
}

func (x *exchange) serve(p *zootest.Process) {
	l, _ := p.Listen("tcp", ":80")
	context.AfterFunc(p.Context(), func() { l.Close() })
	for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
		go func() {
			defer conn.Close()
			for x.read(conn, requestSize) {
				conn.Write(make([]byte, replySize))
			}
		}()
	}
}

func (x *exchange) call(p *zootest.Process) {
	time.Sleep(100 * time.Millisecond)
	first, _ := p.Dial("tcp", "store:80", time.Second)
	second, _ := p.Dial("tcp", "store:80", time.Second)
	for _, conn := range []net.Conn{first, second} {
		for range 3 {
			conn.Write(make([]byte, requestSize))
			x.read(conn, replySize)
		}
		conn.Close()
	}
}

func TestAConnectionBreaksInsideAMessage(t *testing.T) {
	request := recorded.PartialMessage{From: 1, To: -1, Size: requestSize}
	reply := recorded.PartialMessage{From: -1, To: 1, Size: replySize}
	for clause, want := range map[string]recorded.PartialMessage{
		"at 0s on sending 2 reset client 1":       request,
		"at 0s on receiving 2 reset server 1":     request,
		"at 0s on receiving 2 reset client 1":     reply,
		"at 0s on sending of server 1 2 reset it": reply,
	} {
		var x exchange
		out := runWithFault(t, zootest.Cluster{
			Servers: []zootest.Role{{Name: "store", Count: 1, Run: x.serve}},
			Clients: []zootest.Role{{Name: "user", Count: 1, Run: x.call}},
		}, clause, 0)
		require.Len(t, x.partial, 1, clause)
		want.Arrived = x.partial[0]
		require.Equal(t, []recorded.PartialMessage{want}, out.History.FaultSpans()[0].On.Hosts.Partial, clause)
		require.Equal(t, 1+3, x.replies, "%s: the other connection goes on", clause)
	}
}
