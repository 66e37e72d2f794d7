// Command licenses prints the licenses of all that is linked into the zoobreak command for one platform.
// scripts/dist.sh and the Maven build put that text beside the binary. Run it in the repository's root:
//
//	go run ./internal/repo/licenses linux amd64
//
// Owns: which files of a module count as its license.
//
// Does not own: the packages.
//
// May import: the standard library.
//
// Start reading at: run.
package main
