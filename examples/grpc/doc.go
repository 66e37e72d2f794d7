// Package grpcseam is a server and a client of unmodified google.golang.org/grpc as guests. README.md tells of them.
//
// Owns: tests on the unmodified library.
//
// Does not own: anything that others could import.
//
// May import: nothing; its tests zootest, what makes a scenario, and the library.
//
// Start reading at: watch_test.go.
package grpcseam
