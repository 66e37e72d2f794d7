// Package stagger starts the Go guests of tier A at different instants. They share the one clock of their bubble, so nothing
// else can keep them from reading the same nanosecond. It sleeps, which the runner, being in the pure zone, may not.
package stagger
