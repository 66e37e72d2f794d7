// Package built gives tests the zoobreak command of this checkout.
//
// Owns: linking it once for all packages, and telling Go's test cache which files it is made of.
//
// Does not own: the flags of that build, which are in GOFLAGS.
//
// May import: nothing of this module.
//
// Start reading at: Run.
package built
