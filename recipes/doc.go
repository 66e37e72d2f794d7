// Package recipes is what programs build on a coordination service: locks, elections,
// membership, barriers, queues, counters.
//
// Owns: the recipes, one file and one type each, and the few steps that several of them
// share (place.go, contender.go, grant.go, retry.go, watch.go). Each type says which nodes it makes,
// what it guarantees in one sentence, what it does on each error of the client, and what its
// caller must do.
//
// Does not own: a client (client), a world, what a property means and whether it held
// (checkers/recipes), or the mistakes (recipes/naive).
//
// May import: client.
//
// The rules about errors that every recipe follows:
//
//	E1  A sequential create of unknown outcome: sync, then look for the own nonce among the
//	    children, and take over a node only if this session owns it.
//	E2  A create under a fixed name of unknown outcome, or one that finds the name taken after
//	    it was tried again: read the node; it is mine if its owner is my session.
//	E3  A delete of unknown outcome: again, until it is done, there is no node or the session
//	    is over. No node is success for a release, and says nothing about a claim.
//	E4  A versioned set of unknown outcome: read again; mine if the data carries my nonce.
//	E5  Disconnected: not sure. Stop what only an owner may do; keep the nodes.
//	E6  Session over: ephemeral nodes and watches are gone. Nothing half done goes on in
//	    another session.
//	E7  Session moved is a connection loss, never an expiry.
//	E8  No parent: make it and do the step again.
//	E9  Given up, by a context or an error: the own node is removed, for certain.
//
// Unless its type says more, a call fails with the error of its context, with client.ErrSessionExpired, or
// with a refusal by the service.
//
// Over client/zk, whose library has neither MultiRead nor AddWatch, these fail: the caches, CachedValue,
// Discovery.Find, the views of a Group, Partitioner, Config.Next, LockingQueue.Take and MasterWorker.
//
// Start reading at: Lock.
package recipes
