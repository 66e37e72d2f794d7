// Package delays carries out the fault slowthread for one guest. Computation takes no virtual time, so without a delay no thread
// is ever overtaken by one that first needs a reply.
//
// Invariant: a plan that names the delays of a run, in place of drawing them, has the same delays. A draw depends only on the
// point and its visit, and a visit without a delay changes nothing.
//
// Owns: the counts of visits, which of them are delayed, the limit on the sum of delays, and their record.
//
// Does not own: where the points are (sim/internal/stacks/points, sim/guest), or how a thread waits.
//
// May import: clock, history, sim/fault, history/factkind and recorded, and internal/lib.
//
// Start reading at: Host.Reach.
package delays
