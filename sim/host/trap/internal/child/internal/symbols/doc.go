// Package symbols finds the functions of an ELF file, by name or by address. A Go program has a table of them even
// when it is stripped.
//
// Owns: where each Go release and linker puts that table.
//
// Does not own: processes, or instructions (package rewrite).
//
// May import: nothing of this project.
//
// Start reading at: Open.
package symbols
