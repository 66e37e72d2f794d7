// Package program turns a user's command into what is executed: the file, the arguments, the environment, and the
// directories of the host that stay visible.
//
// Owns: the search for the executable, the variables that a program gets, whether it is a test runner, and the sums that identify it;
// the options and class-data archives of JVMs.
//
// Does not own: running it (internal/host/trap).
//
// May import: internal/host/abi, history/wordline, internal/host/container, internal/host/trap/lines, internal/host/trap/program/classlist, internal/host/view,
// internal/lib/filelock, internal/lib/lifeline.
//
// Start reading at: Template, then Template.For.
package program
