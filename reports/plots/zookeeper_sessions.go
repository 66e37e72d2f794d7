package plots

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// expiries marks the expiry of each session in the row of its client.
func (b *builder) expiries(log *history.Log) {
	owner := reports.Owners(log.Ops)
	for i := range log.Facts {
		f := &log.Facts[i]
		if client, known := owner[f.Session]; known && f.Kind == history.SessionExpired {
			b.add(expiry, actor.Process(client), f.At, f.At)
		}
	}
}
