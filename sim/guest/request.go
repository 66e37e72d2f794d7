package guest

import (
	"context"

	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

// request is a typed value that a goroutine of a program hands to the driver through the inbox.
type request interface {
	// apply carries it out on the driver's goroutine, while all programs are blocked. It must not block.
	apply(p *Process)
}

// post hands a request to the driver and returns at once. Conn is the connection that it concerns, or 0 for the
// process itself. A program that posts without end at one instant is parked for good, so that the others still
// reach quiescence and the run can end.
func (p *Process) post(conn uint64, r request) {
	if !p.b.inbox.offer(p, conn, r) {
		select {}
	}
}

// await posts a request and blocks until the driver has applied it.
func (p *Process) await(r request) {
	p.b.visit.refuseWait()
	w := awaited{r, make(chan struct{})}
	p.post(0, w)
	<-w.done
}

type awaited struct {
	request request
	done    chan struct{}
}

func (w awaited) apply(p *Process) {
	w.request.apply(p)
	close(w.done)
}

// recorded is a request to the machine's recorder.
type recorded struct{ record.Request }

func (r recorded) apply(p *Process) { p.machine.Record.Do(r.Request) }

// record posts a request to the recorder.
func (p *Process) record(r record.Request) {
	if !p.offer(r) {
		select {} // as in post
	}
}

// offer is record for a caller that must not be parked. It reports whether the request was taken.
func (p *Process) offer(r record.Request) bool {
	if p.own != nil {
		p.own.link.Do(r)
		return true
	}
	return p.b.inbox.offer(p, 0, recorded{r})
}

// recordNow is record, and blocks until the history has the request.
func (p *Process) recordNow(r record.Request) {
	if p.own != nil {
		p.own.link.Do(r)
		return
	}
	if p.b.visit.is() { // the caller is the driver
		p.machine.Record.Do(r)
		return
	}
	p.await(recorded{r})
}

// perform blocks until a step of the lock or an access to the resource has completed, or the run is over.
func (p *Process) perform(s record.Step) *record.Task {
	if p.own != nil {
		return p.own.link.Perform(s)
	}
	t, done := p.submit(s)
	<-done
	return t
}

// performUntil is perform for a step that is canceled when ctx ends.
func (p *Process) performUntil(ctx context.Context, s record.Step) *record.Task {
	t, done := p.submit(s)
	select {
	case <-done:
	case <-ctx.Done():
		p.record(record.Cancel{Task: t})
		<-done
	}
	return t
}

func (p *Process) submit(s record.Step) (*record.Task, <-chan struct{}) {
	p.b.visit.refuseWait()
	done := make(chan struct{})
	t := &record.Task{Step: s, Done: func() {
		p.b.woken = true
		close(done)
	}}
	switch s.(type) {
	case record.Acquired, record.Releasing, record.Released:
		t.Thread = currentGoroutine()
	}
	p.record(t)
	return t, done
}
