// Command recipes counts the seeds that zootest needs to find each mistake in the recipes of package coord.
// make bench-recipes runs it.
package main
