// Command recipes counts the seeds that zootest needs to find each mistake in the recipes of package coord.
// make bench-recipes runs it.
//
// Owns: running the tests of that package, and the table of results.
//
// Does not own: the recipes and their mistakes.
//
// May import: bench/recipes/coord.
//
// Start reading at: measure.
package main
