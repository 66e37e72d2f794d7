package programs

import (
	"path"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// checkQueuedKey checks a grant against what the traffic of etcd's clients shows. The program never had the lock if the
// first reply that put its key at the head of the queue was of a revision without that key.
func (x *run) checkQueuedKey(g *held.Hold, r *checkers.Result) {
	queued, turn := x.lastTurnOf(g)
	if queued == nil {
		return
	}
	r.Examined(1)
	if turn == nil { // it did not have to wait
		return
	}
	for i := range x.Facts {
		if gone := &x.Facts[i]; isKeyEvent(gone, history.KeyGone) && sameKey(gone, turn) && gone.Service.Revision <= turn.Service.Revision {
			r.Threat(lostWhileWaiting, 1)
			r.Find(GrantIsLive, "its node was gone when it saw its turn", outcome.Bug, []uint64{queued.Seq, min(gone.Seq, turn.Seq), max(gone.Seq, turn.Seq), g.Evidence},
				"%s %s at %s, after a read of revision %d, but its key %s was gone by revision %d",
				who(r, g.Client), verb(g), g.At, turn.Service.Revision, turn.Path, gone.Service.Revision)
			return
		}
	}
}

// lastTurnOf returns the last key that the client of a grant queued during the attempt, and the first reply that put it at the
// head. It returns no reply if the client joined several queues, because the grant may be that of another.
func (x *run) lastTurnOf(g *held.Hold) (queued, turn *history.Fact) {
	joined := map[string]bool{}
	for i := range x.Facts {
		switch f := &x.Facts[i]; {
		case f.Client != g.Client || f.Seq < g.Start || f.Seq > g.From:
		case isKeyEvent(f, history.KeyQueued) && (queued == nil || !sameKey(f, queued)):
			queued, turn = f, nil
			joined[path.Dir(string(f.Path))] = true
		case isKeyEvent(f, history.KeyFirst) && queued != nil && turn == nil && sameKey(f, queued):
			turn = f
		}
	}
	if len(joined) > 1 {
		return queued, nil
	}
	return queued, turn
}

func isKeyEvent(f *history.Fact, kind history.ServiceEventKind) bool {
	return f.Kind == history.ServiceActed && f.Service != nil && f.Service.Kind == kind
}

func sameKey(a, b *history.Fact) bool {
	return a.Path == b.Path && a.Service.Created == b.Service.Created
}
