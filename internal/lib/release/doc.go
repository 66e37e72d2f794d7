// Package release holds the version that scripts/dist.sh stamps into a packaged binary.
//
// Owns: the variables that the linker sets. They take precedence over the build information of the go command, which
// has no version unless it sees a repository.
//
// Does not own: the version of any other build (internal/lib/self).
//
// May import: nothing.
//
// Start reading at: Version.
package release
