package declared

import (
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
)

// HasUnprocessedItems reports whether an item that was enqueued by some instant has yet to be processed.
func HasUnprocessedItems(log *history.Log, enqueuedBy clock.Instant) bool {
	type item struct{ queue, id string }
	var enqueued []item
	processed := map[item]bool{}
	for i := range log.Facts {
		switch f := &log.Facts[i]; {
		case f.Guest == nil:
		case f.Kind == factkind.DeclaredEnqueued && f.At <= enqueuedBy:
			enqueued = append(enqueued, item{string(f.Path), f.Guest.Data})
		case f.Kind == factkind.DeclaredProcessed:
			processed[item{string(f.Path), f.Guest.Data}] = true
		}
	}
	return slices.ContainsFunc(enqueued, func(it item) bool { return !processed[it] })
}
