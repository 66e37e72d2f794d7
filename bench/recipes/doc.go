// Command recipes counts the seeds that zootest needs to find each mistake in the recipes of package coord.
// make bench-recipes runs it. With -faults it counts the faults of each pattern that fire.
//
// Owns: running the tests of that package, and the table of results.
//
// Does not own: the recipes and their mistakes.
//
// May import: bench/recipes/coord, bench/recipes/services and history/outcome.
//
// Start reading at: measure.
package main
