package calls

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/sim/host/machine/cpu"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Run is what the clients of one run share.
type Run struct {
	*Set
	Kernel *kernel.Kernel
	// StoppedSince reports whether the process of any server has ended at or after an instant.
	StoppedSince func(clock.Instant) bool
	// Lax is the engine rule LaxCallsAndCompose.
	Lax bool
	// Strict is the engine rule DoubtedStatusesFail.
	Strict bool
	// CasErrorsAreRefusals is the engine rule of that name.
	CasErrorsAreRefusals bool

	hasMatched  bool                   // a compare-and-set has succeeded
	acceptances map[string]*acceptance // by the name of the call
	trusted202  string
	provisional map[Provisional]bool
}

// Host is the machine of a client.
type Host struct {
	Address  string
	Instance int                  // from 1
	Sockets  func() *socket.Stack // of its current incarnation
	Names    socket.Names
	CPU      *cpu.Core // may be nil
}

// Result is how a call has ended.
type Result struct {
	Reply workload.Reply
	Err   error // why it did not succeed; Reply.Refused says that it certainly had no effect
	// Unreadable says that the reply does not fit what the file says about it. Err then has the remedy.
	Unreadable bool
	// Corrupt says that only its values are wrong. Reply has them, in case the file is right and the server is not.
	Corrupt bool
	Server  string // the address of the host that gave the final reply, or ""
	Excerpt string // of that reply, for people
}

// Client makes one call at a time. It acts only in kernel events of its own, because a socket's callback must not use the socket.
type Client struct {
	run     *Run
	host    Host
	actor   kernel.Actor
	idle    []*connection // at most one for each endpoint
	current *attempt      // nil between calls

	waking bool // an event is on its way
	paused bool
	missed bool // an event came during the pause
}

// NewClient returns a client without connections.
func (r *Run) NewClient(h Host) *Client {
	c := &Client{run: r, host: h}
	c.actor = r.Kernel.Register("calls of "+h.Address, c)
	return c
}

// Call begins a call to a server. Done is called once, from a later event, unless Close or Killed comes first.
func (c *Client) Call(call workload.Call, server string, done func(Result)) {
	a := &attempt{Client: c, began: c.run.Kernel.Now(), done: done}
	a.variables = variables{call: call, host: server, instance: c.host.Instance, env: c.run.env}
	a.step = a.start
	if c.current != nil {
		c.current.hangUp()
	}
	c.current = a
	c.wake()
}

// TimeOut ends the current call, which has taken that long.
func (c *Client) TimeOut(limit time.Duration) {
	a := c.current
	if a.conn != nil && !a.conn.established {
		a.fail(fmt.Errorf("no connection to %s within %v", a.conn.to, limit))
	} else {
		a.fail(fmt.Errorf("no answer within %v", limit))
	}
}

// Close abandons the current call, and closes all connections. The client can be used again.
func (c *Client) Close() {
	if c.current != nil {
		c.current.hangUp()
	}
	for _, conn := range c.idle {
		conn.Close()
	}
	c.current, c.idle = nil, nil
}

// Killed says that a fault has ended the host's incarnation. The fault decides what the peers of its connections see.
func (c *Client) Killed() { c.current, c.idle, c.paused, c.missed = nil, nil, false, false }

// Pause lets the client neither send nor read until Resume.
func (c *Client) Pause() { c.paused = true }

// Resume reports whether the pause has delayed anything.
func (c *Client) Resume() (late bool) {
	late, c.paused, c.missed = c.missed, false, false
	if late {
		c.wake()
	}
	return late
}

func (c *Client) wake() {
	if !c.waking {
		c.waking = true
		c.host.CPU.Submit(func() { c.run.Kernel.At(c.run.Kernel.Now(), c.actor, 0, 0) })
	}
}

// Fire implements kernel.Handler.
func (c *Client) Fire(int32, uint64) {
	c.waking = false
	if c.paused {
		c.missed = true
		return
	}
	c.idle = slices.DeleteFunc(c.idle, (*connection).closeIfStale)
	if c.current != nil {
		c.current.step()
	}
}

// Describe implements kernel.Describer.
func (c *Client) Describe(int32, uint64) string { return "the workload's client runs" }

// attempt is a call in progress.
type attempt struct {
	*Client
	variables variables
	began     clock.Instant
	done      func(Result)

	step        func()      // goes on as far as it can; it may be called at any time
	conn        *connection // that it is using, or nil
	mayHaveRun  bool        // a server may execute the call, or may have done so
	redirects   int
	doubted     bool // it has followed a redirect that may lead to the same server
	provisional bool // its reply is a 202 that counts only provisionally
	result      Result
}

func (a *attempt) name() string { return a.variables.call.Name }

func (a *attempt) start() { a.run.byName[a.name()].start(a) }

// maxRedirects ends the loop of servers that take each other for the leader.
const maxRedirects = 10

// follow counts a redirect, or says why it is not followed.
func (a *attempt) follow(toOtherHost bool) error {
	a.redirects++
	switch {
	case a.redirects > maxRedirects:
		return fmt.Errorf("more than %d redirects", maxRedirects)
	case toOtherHost && a.variables.call.AtReplica(): // the leader's data would pass for this server's
		return errors.New("the server redirects the read")
	}
	a.result = Result{}
	return nil
}

// answered notes a reply on the current connection.
func (a *attempt) answered(reply string) {
	a.result.Server, a.result.Excerpt = a.conn.address, excerpt(reply)
}

// replyError returns the last reply as an error.
func (a *attempt) replyError() error { return errors.New("the reply is " + a.result.Excerpt) }

// fail ends the call with an error, which leaves its outcome unknown if it may have run.
func (a *attempt) fail(err error) {
	a.result.Err, a.result.Reply = err, workload.Reply{Refused: !a.mayHaveRun}
	a.finish()
}

// refused ends a call whose reply proves that it had no effect.
func (a *attempt) refused() {
	a.mayHaveRun = false
	a.fail(a.replyError())
}

// accept ends a call with what was read from its reply.
func (a *attempt) accept(r workload.Reply, unreadable error) {
	if unreadable != nil && a.provisional {
		a.fail(errAccepted)
		return
	}
	a.result.Err, a.result.Unreadable, a.result.Corrupt = unreadable, unreadable != nil, errors.Is(unreadable, errCorrupt)
	if unreadable == nil || a.result.Corrupt {
		a.result.Reply = r
	}
	a.finish()
}

// compared ends a compare-and-set with the part of its reply that says whether it has matched.
func (a *attempt) compared(n node) {
	switch {
	case n.isTrue():
		a.run.hasMatched = true
		a.finish()
	case n.isFalse() || n.kind == null && a.run.hasMatched:
		a.refused()
	case n.kind == null: // a misspelled field, or a script without a result, gives this after a match too
		a.fail(fmt.Errorf("%w, which lacks the result of the comparison", a.replyError()))
	default:
		a.accept(workload.Reply{}, errors.New("cas must give true, 1 or OK if it has matched, and otherwise false, 0 or nothing"))
	}
}

func (a *attempt) finish() {
	if a.current == a { // sending can trigger a fault that kills the client
		a.hangUp()
		a.current = nil
		a.done(a.result)
	}
}
