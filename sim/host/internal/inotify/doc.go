// Package inotify turns the notices of a host's file systems into the events that a program reads.
//
// Owns: the watches and the queue of an inotify instance.
//
// Does not own: when a notice arises (sim/host/machine/fs), or descriptors and waiting (sim/host/trap).
//
// May import: sim/host/machine/fs.
//
// Start reading at: Instance.
package inotify
