// Package semaphore is a set of System V semaphores.
//
// Owns: the values, the operations that wait, and what is undone when a process ends.
//
// Does not own: keys, ids, blocking and the formats of the system calls (trap).
//
// May import: nothing of this project.
//
// Start reading at: Set.Begin.
package semaphore
