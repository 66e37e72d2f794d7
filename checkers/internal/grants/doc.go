// Package grants models things that clients acquire, release, and lose with their sessions.
//
// Owns: the sequential lock, and how a history becomes the steps of such a thing: which steps may not have
// happened, and in which intervals.
//
// Does not own: the search for a linearization, or any rule (checkers, checkers/linear).
//
// May import: history, history/held and wire.
//
// Start reading at: Lock, then Kind.Objects.
package grants
