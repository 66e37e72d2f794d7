package client

import "time"

// Handle implements Session for a client library.
type Handle struct {
	rt      Runtime
	id      SessionID
	timeout time.Duration
	state   State
	lost    Trigger
	changed Trigger
}

var _ Session = (*Handle)(nil)

// NewHandle returns the handle of a session that is not yet established.
func NewHandle(rt Runtime) *Handle {
	return &Handle{rt: rt, lost: rt.NewSignal("session lost"), changed: rt.NewSignal("session changed")}
}

// ID implements Session.
func (h *Handle) ID() SessionID { return h.id }

// Timeout implements Session.
func (h *Handle) Timeout() time.Duration { return h.timeout }

// State implements Session.
func (h *Handle) State() State { return h.state }

// Changed implements Session.
func (h *Handle) Changed() Signal { return h.changed }

// Lost implements Session.
func (h *Handle) Lost() Signal { return h.lost }

// Granted is what the service says of the session each time that it is connected.
func (h *Handle) Granted(id SessionID, timeout time.Duration) { h.id, h.timeout = id, timeout }

// Become is another state. Who asks from now on waits for the next one. With the end of a
// session it is lost.
func (h *Handle) Become(s State) {
	if s == Expired || s == Closed {
		h.lost.Fire()
	}
	h.state = s
	was := h.changed
	h.changed = h.rt.NewSignal("session changed")
	was.Fire()
}

// Lose gives up counting on the session.
func (h *Handle) Lose() { h.lost.Fire() }
