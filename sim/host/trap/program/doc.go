// Package program turns a user's command into what is executed: the file, the arguments, the environment, and the
// directories of the host that stay visible.
//
// Owns: the search for the executable, the variables that a program gets, whether it is a test runner, and the sums that identify it;
// the options and class-data archives of JVMs; how much of a restart comes before the user's code.
//
// Does not own: running it (sim/host/trap).
//
// May import: sim/host/abi, history/wordline, sim/host/container, sim/host/trap/lines, sim/host/trap/internal/classlist, sim/host/view,
// internal/lib/filelock, internal/lib/lifeline.
//
// Start reading at: Template, then Template.For.
package program
