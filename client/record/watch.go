package record

import (
	"context"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
)

// watch writes down what the program hears of another, and when it listens.
type watch struct {
	client.Watch
	c    *Client
	path client.Path
	left *history.Detail // says by which call
}

// watched returns the watch that a call has left; nil if it has left none.
func (x *call) watched(w client.Watch) client.Watch {
	if w == nil {
		return nil
	}
	r := &watch{Watch: w, c: x.c}
	if x.process != 0 {
		op := &x.c.book.log.Ops[x.handle]
		r.path, r.left = op.Path, &history.Detail{Watch: op.Call}
	}
	return r
}

// Wait implements client.Watch.
func (w *watch) Wait(ctx context.Context) (client.Event, error) {
	told := w.listen()
	ev, err := w.Watch.Wait(ctx)
	told(err)
	if err == nil {
		name := "watch " + ev.Type.String()
		if ev.Type == client.SessionChanged {
			name = "watch session " + ev.State.String()
		}
		w.c.event(history.Op{Name: name, Source: history.FromWatch, Path: ev.Path, Session: w.c.inner.Session().ID(), Zxid: ev.Zxid, Detail: w.left})
	}
	return ev, err
}

// listen writes down that the program waits, and returns how to say that it does no more. While its
// program is stopped nobody gives up: it was never told.
func (w *watch) listen() (told func(err error)) {
	rt, log := w.c.inner.Runtime(), w.c.book.log
	if rt.Stopped() {
		return func(error) {}
	}
	h := log.Call(rt.Now(), history.Op{
		Client: w.c.book.id, Kind: history.Event, Name: history.Waiting, Path: w.path, Session: w.c.inner.Session().ID(), Detail: w.left,
	})
	return func(err error) {
		status := history.OK
		switch {
		case rt.Stopped():
			return
		case err != nil:
			status = history.Fail
		}
		log.Return(h, rt.Now(), status, func(op *history.Op) {
			if w.c.book.Detailed {
				op.Ended(0, FailureOf(err))
			}
		})
	}
}
