// Package dispatch decides which run of a hunt a free worker starts.
//
// A snapshot belongs to one worker, and consecutive runs share a start-up. If runs started in order, every worker would pay for
// every start-up. So a worker stays with the runs of its start-up, and others go ahead to later ones. No result depends on this,
// because a hunt takes its outcomes in order.
//
// Owns: the order in which runs start, and how far workers may go ahead.
//
// Does not own: the runs and their outcomes (hunt), or the worker processes (hunt/worker).
//
// May import: nothing of this project.
//
// Start reading at: Queue.Next.
package dispatch
