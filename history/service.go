package history

import "github.com/zoobreak/zoobreak/wire"

// Leadership is the fact that a server has become the leader, in a term, view or epoch.
func Leadership(term uint64) Fact { return Fact{Kind: Established, Epoch: wire.Epoch(term)} }

// Probe is the Kind of one attempt of a guest probe to use the service after the faults have ended.
const Probe Kind = "probe"

// ServerAsClient is the Op.Client of what a guest server records or logs: server 2 is client -2. So each process has
// a number of its own, whatever the number of clients.
func ServerAsClient(server int) int { return -server }

// Observation is the Kind of one check of a property that a program makes itself. It takes no time and changes nothing,
// so it may overlap other operations of its process. Text is what was wrong.
const Observation Kind = "a look"

// LeaseGranted is the fact that Client was granted a lease, or its renewal, for Guest.TTL. It sent the request at Guest.Since.
const LeaseGranted FactKind = "lease.granted"
