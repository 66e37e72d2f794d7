package tap

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// ForGuest is New for a client that records nothing by itself. The tap then also records which requests leave a watch, the
// watch events, the session timeout that each handshake grants, and the requests with a special xid other than pings.
func ForGuest(log *history.Log, client int) *Tap { return &Tap{log: log, client: client, guest: true} }

// describe adds what only a guest's history has of a request. It never records credentials.
func describe(op *history.Op, r *wire.Request) {
	op.Watches = r.Watch
	switch r.Op {
	case wire.OpSetWatches, wire.OpSetWatches2:
		op.Value = int64(len(r.DataWatches) + len(r.ExistWatches) + len(r.ChildWatches) + len(r.PersistentWatches) + len(r.RecursiveWatches))
		paths := slices.Concat(r.DataWatches, r.ExistWatches, r.ChildWatches)
		slices.Sort(paths) // libraries list them in the order of a map
		op.Detail = &history.Detail{Since: r.RelativeZxid, Names: slices.Compact(paths)}
	case wire.OpAuth:
		op.Text = r.Scheme
	}
}

func (t *Tap) notified(at clock.Instant, frame []byte) error {
	n, err := wire.DecodeNotification(frame)
	if err == nil {
		t.log.Fact(history.Fact{Kind: history.WatchFired, At: t.log.Stamp(at), Client: t.client, Path: n.Path, Guest: &history.Guest{Event: n.Type}})
	}
	return err
}
