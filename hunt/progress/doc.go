// Package progress shows what a long step is doing, in a terminal or in a log.
//
// Owns: how often a line of progress is shown, the words for shrinking, and the relay by which zoobreak test shows the
// progress of tests whose output the go command holds back.
//
// Does not own: any result. What it prints depends on real time.
//
// May import: reports.
//
// Start reading at: Shrinking.
package progress
