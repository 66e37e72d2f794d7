package zootest

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

func (by *caller) think() {
	if by.run.Kind == workload.Transactions {
		by.pace()
	} else {
		time.Sleep(by.run.Times.Think(by.random))
	}
}

// drawIf implements workload.Client.Next: once ready has returned true, it draws an operation.
func (by *caller) drawIf(ready func() bool, then func(workload.Operation)) {
	by.blocking = func() func() {
		if !ready() {
			return nil
		}
		if by.run.Kind == workload.Transactions {
			return func() { then(by.run.Transaction(by.random)) }
		}
		if len(by.chosen) == 0 {
			by.chosen = by.mix.Apply(by.run.Draw(by.random, by.mix), by.Now(), by.random)
		}
		op := by.chosen[0].Operation()
		by.chosen = by.chosen[1:]
		if !op.MustWrite {
			op.Swaps = func() bool { return workload.Swaps(by.random) }
		}
		return func() { then(op) }
	}
}

// remoteClient implements workload.Client for the servers of a cluster.
type remoteClient struct {
	*caller
	open  func(p *Process, host string) (connection, error)
	hosts []string
	host  int // that it uses, modulo their number
}

func (c *remoteClient) Next(then func(workload.Operation)) { c.drawIf(c.connect, then) }

func (c *remoteClient) Rest(failed bool, then func()) {
	c.blocking = func() func() {
		if c.think(); failed {
			c.disconnect()
			c.move()
		}
		return then
	}
}

// connect tries until the client has a connection, and reports whether the faults are still on.
func (c *remoteClient) connect() bool {
	for c.conn == nil && c.p.Running() {
		if conn, err := c.open(c.p, c.hosts[c.host%len(c.hosts)]); err == nil {
			c.conn = &conn
		} else {
			c.p.Printf("open: %v", err)
			time.Sleep(c.run.Times.Pause)
			c.move()
		}
	}
	return c.p.Running()
}

func (c *remoteClient) disconnect() {
	if c.conn != nil {
		c.conn.close()
		c.conn = nil
	}
}

func (c *remoteClient) move() { c.host = workload.Failover(c.host, c.random.Uint64N) }

// finalReader implements workload.Caller for one attempt at the calls after the faults.
type finalReader struct {
	*caller
	open func(p *Process, host string) (connection, error)
	host string // that it is connected to, or "" after an error
}

// Call connects to the host that a call names, if it names one.
func (f *finalReader) Call(call workload.Call, then func(workload.Reply, error)) {
	if !call.AtReplica() {
		f.caller.Call(call, then)
		return
	}
	f.blocking = func() func() {
		if f.host != call.Replica.Host {
			f.connect(call.Replica.Host)
		}
		reply, err := f.call(call)
		if err != nil {
			f.host = ""
		}
		return func() { then(reply, err) }
	}
}

// connect leaves a connection whose calls all fail if it cannot make another.
func (f *finalReader) connect(host string) {
	f.conn.close()
	conn, err := f.open(f.p, host)
	if err != nil {
		conn.close = func() error { return nil }
		conn.do = func(context.Context, workload.Call) (workload.Reply, error) {
			return workload.Reply{}, fmt.Errorf("open: %w", err)
		}
	}
	f.conn, f.host = &conn, host
}

// engineClient implements workload.Client for one of the goroutines that share a storage engine.
type engineClient struct {
	*caller
	failed *atomic.Bool // a call of any of them
}

func (c engineClient) Next(then func(workload.Operation)) {
	c.drawIf(func() bool { return c.p.Running() && !c.failed.Load() && !engineOf(c.p).finishing }, then)
}

func (c engineClient) Rest(failed bool, then func()) {
	c.blocking = func() func() {
		if failed {
			c.failed.Store(true)
		}
		c.think()
		return then
	}
}
