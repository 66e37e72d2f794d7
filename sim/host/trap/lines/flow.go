package lines

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
)

func parseArrived(a *arguments) record.Request {
	barrier, parties := a.required(), a.number()
	a.check(parties >= 1, "there must be at least 1 party")
	return record.Flow{Kind: factkind.DeclaredArrived, Name: barrier, Parties: int(parties)}
}

// parseFlow reads a declaration that has only the name of a barrier or a queue.
func parseFlow(kind history.FactKind) func(*arguments) record.Request {
	return func(a *arguments) record.Request { return record.Flow{Kind: kind, Name: a.required()} }
}

// parseItem takes the rest of the line as the item. It may be empty, as when a consumer has read a node before its data was set.
func parseItem(kind history.FactKind) func(*arguments) record.Request {
	return func(a *arguments) record.Request {
		queue, item := a.required(), a.trimmed()
		a.check(item != "" || a.escaped || kind == factkind.DeclaredProcessed, "the item is missing")
		return record.Flow{Kind: kind, Name: queue, Item: item}
	}
}
