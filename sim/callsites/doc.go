// Package callsites keeps the lines of the user's code that a run's steps came from. They are collected only in the replay for
// a report, by one collector for each kind of guest: goroutines for Go in a bubble, and processes for real ones.
//
// Owns: how stacks and the excerpts of their source are stored in a history's annotations.
//
// Does not own: finding them (the subpackages), or showing them (reports).
//
// May import: history and history/recorded.
//
// Start reading at: Store.
package callsites
