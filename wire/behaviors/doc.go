// Package behaviors lists how the supported releases of ZooKeeper differ. The built-in server and its reference model both follow it.
//
// Owns: the list of known releases, and the table of their differences.
//
// Does not own: the parsing of versions (wire).
//
// May import: nothing of the project.
//
// Start reading at: Row.
package behaviors
