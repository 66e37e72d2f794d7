package zk

import (
	"context"
	"slices"

	gozk "github.com/go-zookeeper/zk"

	"github.com/zoobreak/zoobreak/client"
)

// watch implements client.Watch: the one event of a channel of the library's.
type watch struct {
	c       *Client
	path    client.Path
	event   *client.Event // nil: none has come, or it was told
	over    bool
	arrived client.Trigger
}

// watched follows the channel of a watch on a goroutine, which hands its event to the program.
func (c *Client) watched(path client.Path, f found) client.Watch {
	if f.event == nil {
		return nil
	}
	w := &watch{c: c, path: path, arrived: c.rt.NewSignal("watch of " + string(path))}
	c.live = append(c.live, w)
	go func() {
		ev, ok := <-f.event
		c.rt.Post(func() { w.tell(eventOf(path, ev, ok)) })
	}()
	return w
}

// eventOf turns the library's event into one of ours. A channel that is closed has no more.
func eventOf(path client.Path, ev gozk.Event, ok bool) client.Event {
	e := client.Event{Path: path, State: client.Connected}
	switch {
	case ok && ev.Type == gozk.EventNodeCreated:
		e.Type = client.NodeCreated
	case ok && ev.Type == gozk.EventNodeDeleted:
		e.Type = client.NodeDeleted
	case ok && ev.Type == gozk.EventNodeDataChanged:
		e.Type = client.NodeDataChanged
	case ok && ev.Type == gozk.EventNodeChildrenChanged:
		e.Type = client.NodeChildrenChanged
	default:
		e.Type, e.State = client.WatchGone, client.Expired
		if ev.Err == gozk.ErrClosing || !ok {
			e.State = client.Closed
		}
	}
	return e
}

func (w *watch) tell(ev client.Event) {
	if w.over {
		return
	}
	w.event, w.over = &ev, true
	w.c.live = slices.DeleteFunc(w.c.live, func(x *watch) bool { return x == w })
	w.arrived.Fire()
}

// endWatches is the end of all that have told nothing.
func (c *Client) endWatches() {
	for _, w := range slices.Clone(c.live) {
		w.tell(client.Event{Type: client.WatchGone, Path: w.path, State: client.Closed})
	}
}

// Wait implements client.Watch.
func (w *watch) Wait(ctx context.Context) (client.Event, error) {
	if !w.over {
		if err := w.arrived.Wait(ctx); err != nil {
			return client.Event{}, err
		}
	}
	if w.event == nil {
		return client.Event{}, client.ErrWatchOver
	}
	ev := *w.event
	w.event = nil
	return ev, nil
}

// Remove implements client.Watch.
func (w *watch) Remove(context.Context) error { return w.c.lacks("remove", w.path) }

// AddWatch implements client.Client.
func (c *Client) AddWatch(_ context.Context, path client.Path, _ client.WatchMode) (client.Watch, error) {
	return nil, c.lacks("addwatch", path)
}
