package fault

// Tolerance says which loss of synced data, by wipe or rot, a service promises to survive. A fault outside it is
// refused and counted, unless the plan goes beyond the fault model.
type Tolerance uint8

// The tolerances.
const (
	// WhileReplicated allows damage while the other servers have reported everything durable that counts: see Budget.
	WhileReplicated Tolerance = iota
	// NoDamage allows none.
	NoDamage
	// AnyMinority allows damage at any time, to the same minority of the servers for the whole run.
	AnyMinority
)
