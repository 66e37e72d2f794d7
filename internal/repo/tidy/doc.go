// Package tidy is the repository's own lint, written as a test.
//
// Owns: the order of the top folders, the list of packages outside the pure zone, what is
// forbidden inside it, the layout every package has, which fields hold text that no code may parse, and which third-party modules the
// library packages and their tests may pull in.
//
// Does not own: formatting and vet, which the Go tools check.
//
// May import: the standard library. It reads the other packages and runs none of them.
//
// Start reading at: folders in imports.go, and tidy_test.go for what runs.
package tidy
