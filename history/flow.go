package history

// The facts of barriers and queues. Path is the name that the program gave, and Guest is always set.
const (
	DeclaredArrived FactKind = "declared.arrived" // the program waits at a barrier of Guest.Parties processes
	DeclaredPassed  FactKind = "declared.passed"  // the barrier let it through
	DeclaredLeaving FactKind = "declared.leaving" // it waits to leave a double barrier
	DeclaredLeft    FactKind = "declared.left"    // it has left

	DeclaredEnqueuing  FactKind = "declared.enqueuing"    // it is about to put the item Guest.Data into a queue
	DeclaredEnqueued   FactKind = "declared.enqueued"     // that put was acknowledged
	DeclaredProcessed  FactKind = "declared.processed"    // it has finished the work on the item Guest.Data
	DeclaredAtMostOnce FactKind = "declared.at-most-once" // no item of the queue may be processed twice

	// FlowsAwaited says that the programs have run on after the faults for their barriers and queues. One that has been stalled
	// for Guest.Patience is a finding.
	FlowsAwaited FactKind = "flows.awaited"
)
