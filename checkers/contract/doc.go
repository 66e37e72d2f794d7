// Package contract checks the built-in client against what client.Client promises. It compares the calls of a program with
// the packets of its client, so it finds a defect where it occurs, and not only when a later result shows it.
//
// Owns: a reference model of a client: the request that each call becomes, the result that each reply becomes, retries by
// policy, the events of watches, what is restored after a reconnect, the states and the Lost signal of a session,
// and when it dials which server.
//
// Does not own: whether the servers' replies are right (checkers.Replies), or how long anything may take (checkers/progress).
//
// May import: checkers, checkers/progress, client for its policies, history, history/outcome, clock, wire.
//
// Start reading at: Checker, then replica.
package contract
