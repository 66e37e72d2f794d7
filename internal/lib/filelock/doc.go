// Package filelock lets one process at a time fill an entry of a cache that several share.
//
// Owns: the lock, which ends with its process.
//
// Does not own: removing the lock's file.
//
// May import: nothing.
//
// Start reading at: Lock.
package filelock
