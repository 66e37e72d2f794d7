package plots

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/wire"
)

// sessions draws the interval in which each client's session was open on the servers, and its expiry.
func (b *builder) sessions(log *history.Log) {
	there, owner, seen := newIntervals[wire.SessionID](), reports.Owners(log.Ops), map[wire.SessionID]bool{}
	for i := range log.Facts {
		switch f := &log.Facts[i]; f.Kind {
		case history.SessionOpened:
			if !seen[f.Session] { // every server reports it, even while it catches up
				there.begin(f.Session, f.At)
			}
			seen[f.Session] = true
		case history.SessionExpired:
			if client, known := owner[f.Session]; known {
				b.add(expiry, sourceOf(client), f.At, f.At)
			}
		case history.SessionClosed:
			there.end(f.Session, f.At)
		}
	}
	there.endAll(b.end)
	for _, s := range there.all {
		if client, known := owner[s.key]; known {
			b.add(session, sourceOf(client), s.from, s.to)
		}
	}
}
