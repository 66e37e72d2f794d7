// Package bugswitch finds the source code that runs only when a bug of node/bugs is switched on.
//
// Owns: the rule that tells such code from the product. Coverage reports and mutants both leave it out.
//
// Does not own: the bugs (node/bugs), or reading and parsing files.
//
// May import: the standard library.
//
// Start reading at: Find.
package bugswitch
