// Package behaviors lists how the supported releases of ZooKeeper differ. The built-in server and its reference model both follow it.
//
// Owns: the table of differences.
//
// Does not own: the names of versions, or their parsing (wire).
//
// May import: nothing of the project.
//
// Start reading at: Row.
package behaviors
