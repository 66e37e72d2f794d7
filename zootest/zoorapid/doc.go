// Package zoorapid connects hunts with the generators of pgregory.net/rapid.
//
// [Operations] gives each client of a hunt operations of your own type, and [Planned] reads them:
//
//	zootest.Hunt(t, zootest.World{}, func(p *zootest.Process) {
//		for op := range zoorapid.Planned[request](p) {
//			// carry out op
//		}
//	}, zoorapid.Operations(rapid.SliceOfN(requests, 10, 30)))
//
// [Plan] draws whole plans, for a property test that runs them itself.
package zoorapid

// Owns: operations and plans that come from generators.
//
// Does not own: plans, and running them (scenarios).
//
// May import: zootest, scenarios, sim/fault, clock, and rapid. It is a separate package, so that other tests do not build rapid.
//
// Start reading at: Operations.
