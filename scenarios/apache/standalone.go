package apache

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/node/tree"
)

// Logged takes the next transaction in the log of a standalone server, which commits all that it logs.
func (o *Observer) Logged(server int, x tree.Txn) {
	o.proposed(server, x)
	o.report(server, history.Fact{Kind: history.Committed, Zxid: x.Zxid})
	o.apply(server, x.Zxid)
}
