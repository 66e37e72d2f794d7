package history

import "github.com/zoobreak/zoobreak/wire"

// Leadership is the fact that a server has become the leader, in a term, view or epoch.
func Leadership(term uint64) Fact { return Fact{Kind: Established, Epoch: wire.Epoch(term)} }

// Probe is the Kind of one attempt of a guest probe to use the service after the faults have ended.
const Probe Kind = "probe"

// ServerAsClient is the Op.Client of what a guest server records or logs: server 2 is client -2. So each process has
// a number of its own, whatever the number of clients.
func ServerAsClient(server int) int { return -server }
