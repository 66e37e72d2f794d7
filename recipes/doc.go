// Package recipes implements the usual ZooKeeper recipes on package client: locks, elections, membership, barriers,
// queues and counters.
//
// Start at [Lock]. Each type documents the nodes that it creates, its guarantee, and what its caller must do.
//
// Unless its type says otherwise, a call fails with the error of its context, with client.ErrSessionExpired, or
// with an error from the server.
//
// Over internal/testkit/zk, whose library has neither MultiRead nor AddWatch, these fail: the caches, CachedValue,
// Discovery.Find, the views of a Group, Partitioner, Config.Next, LockingQueue.Take and MasterWorker.
//
// The rules about errors that every recipe follows:
//
//	E1  After a sequential create with an unknown outcome: sync, look for the request's nonce among
//	    the children, and adopt a node only if this session owns it.
//	E2  After a create under a fixed name with an unknown outcome, or a retry that finds the name
//	    taken: read the node, and adopt it if this session owns it.
//	E3  After a delete with an unknown outcome: retry until it succeeds, the node is missing or the
//	    session ends. A missing node is success for a release, and proves nothing for a claim.
//	E4  After a versioned set with an unknown outcome: read again; it took effect if the data has its nonce.
//	E5  While disconnected: stop what only an owner may do, and keep the nodes.
//	E6  When the session ends, its ephemeral nodes and watches are gone. No unfinished step continues
//	    in another session.
//	E7  "Session moved" is a connection loss, never an expiry.
//	E8  If the parent is missing: create it and repeat the step.
//	E9  A call that gives up, because of its context or an error, always removes its node.
package recipes

// Owns: the recipes, one file and one type each, and the steps that several of them share (place.go, contender.go,
// grant.go, retry.go, watch.go).
//
// Does not own: a client (client/native), the checks of the guarantees (checkers/recipes), or the buggy versions
// (recipes/naive).
//
// May import: client.
//
// Start reading at: Lock.
