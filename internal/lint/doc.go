// Lint runs staticcheck's default checks on the example modules.
//
// The staticcheck command analyzes every dependency from source, which for etcd takes minutes, and it
// cannot read the overlay of tier B. This command reads dependencies from the export data that go test
// has already built. It therefore misses findings that need facts about a dependency, such as the use of a
// deprecated function, and it honors //lint:ignore only for unused code.
//
// Owns: loading the named packages with their tests, and the version of staticcheck.
//
// Does not own: the checks, or the main module, which scripts/staticcheck.sh checks in full.
//
// May import: honnef.co/go/tools and golang.org/x/tools. It is a module of its own, so that they stay out
// of users' modules.
//
// Start reading at: lint.
package main
