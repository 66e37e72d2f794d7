// Package terminal is a pseudo-terminal with the line discipline of Linux. No method waits: it fails with EAGAIN instead.
//
// Owns: the settings of termios(3), line editing, echo, the processing of output, and the buffers of both directions.
//
// Does not own: descriptors, sessions, process groups and the delivery of signals (trap).
//
// May import: nothing of this project.
//
// Start reading at: Terminal, then Terminal.Type.
package terminal
