package services

import (
	"context"
	"net"
	"time"

	"github.com/go-zookeeper/zk"
)

const (
	sessionTimeout = 4 * time.Second
	retryPause     = 100 * time.Millisecond
	// loadEnds is when the last work arrives, so that faults can hit the last steps and nothing repairs them by chance.
	loadEnds = 9 * time.Second
)

// Process is what a service needs of its host, and whom it tells what it believes.
type Process interface {
	Context() context.Context
	Running() bool
	Index() int
	Life() int
	Elapsed() time.Duration
	Servers() []string
	Dial(network, address string, timeout time.Duration) (net.Conn, error)
	Printf(format string, args ...any)

	LeadingWith(path string, token int64)
	NotLeading(path string)
	Eventually(name string, holds bool)
	Within(name, id string, limit time.Duration)
	Happened(name, id string)
}

// instance is one process of a service. It works in rounds on one goroutine, and each round reads what it needs anew.
type instance struct {
	store
	name         string
	mistake      Mistake
	disconnected func() // called on the library's goroutine
	woken        chan struct{}
	alarm        time.Duration // the time of the next round if nothing wakes it; 0 for never
}

func newInstance(p Process, m Mistake) *instance {
	return &instance{store: store{p: p}, name: nameOf(p.Index()), mistake: m, disconnected: func() {}, woken: make(chan struct{}, 1)}
}

func nameOf(index int) string { return string(rune('a' + index - 1)) }

func (in *instance) makes(m Mistake) bool { return in.mistake == m }

// serve creates the layout unless it exists. Then it runs a round after each notification, reconnect, alarm and failed round.
func (in *instance) serve(layout []operation, round func() error) {
	if !in.connect() {
		return
	}
	defer in.conn.Close()
	defer context.AfterFunc(in.p.Context(), in.conn.Close)()
	if err := ignore(in.retrying().commit(layout...), zk.ErrNodeExists); err != nil {
		return
	}
	for in.p.Running() {
		in.alarm = 0
		if err := round(); err != nil {
			in.sleep(retryPause)
		} else {
			in.await()
		}
	}
}

// connect fails only while the servers' names do not resolve. From then on the library reconnects, also with new sessions.
func (in *instance) connect() bool {
	for {
		conn, _, err := zk.Connect(in.p.Servers(), sessionTimeout, zk.WithDialer(in.p.Dial), zk.WithLogger(in.p), zk.WithEventCallback(in.notice))
		if err == nil {
			in.conn = conn
			return true
		}
		if !in.sleep(time.Second) {
			return false
		}
	}
}

func (in *instance) notice(e zk.Event) {
	switch {
	case e.Type != zk.EventSession || e.State == zk.StateHasSession:
		in.wake()
	case e.State == zk.StateDisconnected:
		in.disconnected()
	}
}

func (in *instance) wake() {
	select {
	case in.woken <- struct{}{}:
	default:
	}
}

// due reports whether that time has come, and otherwise asks for a round then.
func (in *instance) due(at time.Duration) bool {
	if in.p.Elapsed() >= at {
		return true
	}
	if in.alarm == 0 || at < in.alarm {
		in.alarm = at
	}
	return false
}

func (in *instance) await() {
	var alarm <-chan time.Time
	if in.alarm != 0 {
		alarm = time.After(in.alarm - in.p.Elapsed())
	}
	select {
	case <-in.woken:
	case <-alarm:
	case <-in.p.Context().Done():
	}
}
