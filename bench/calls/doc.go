// Command calls measures the same workloads as built-in calls and as command lines, side by side.
//
// Owns: the stores and seeds that are measured, and the table of results.
//
// Does not own: the build of zoobreak, which it is given, or any target.
//
// May import: nothing of this project. It knows the build only by its command line and its JSON.
//
// Start reading at: stores.go.
package main
