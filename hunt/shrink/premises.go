package shrink

// Premises say what a correct program may rely on, so that shrinking must leave it as it is.
type Premises struct {
	// Duration keeps the scenario's duration. Clients makes no further client idle.
	Duration, Clients bool
	// Ops keeps all operations of the plan.
	Ops bool
	// Conditions keeps the duration of each plan in which conditions are judged, because their load ends only within it.
	Conditions bool
	// Invariant keeps the clients of a plan without faults, because the absence of one may be what breaks a user's invariant.
	Invariant bool
}
