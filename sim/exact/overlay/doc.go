// Package overlay builds programs with the deterministic runtime. It patches copies of
// files from the user's GOROOT, caches them, and has the go command read them in place of the
// originals (-overlay). Package sim/exact is the API of the patched runtime.
//
// Owns: the changes to the standard library, refusing a release that they do not fit, the cache of
// changed files, the environment and flags with which the go command uses them, and the copies of test binaries.
//
// Does not own: what a program asks of the patched runtime (sim/exact).
//
// May import: sim/exact, and self, cmdline, filelock and lifeline of internal/lib. It is outside the pure zone: it reads files and runs the go command.
//
// Start reading at: Prepare, then Machine.CopyOfTest.
//
// The directory added has the new files, at their paths below GOROOT/src and with the suffix .txt.
// The directory patches has the changes to existing files, one file for each topic. A patch is a
// unified diff without line numbers, so that it serves several Go releases:
//
//	# A comment.
//	--- runtime/time.go
//	@@ once @@ func timeSleep
//	-		now = bubble.now
//	+		now = exactNano(gp)
//
// The header of a hunk says how its context and removed lines must match. Text after the header is
// a comment.
//
//	@@ once @@   whole lines, at exactly one place in the file
//	@@ every @@  any text, also part of a line, at one or more places; all are replaced
//	@@ or @@     in place of the previous hunk, for releases that it does not fit
//
// There is no fuzzy matching. A release that any hunk does not fit is refused. An added file that only some releases
// can compile has a build constraint.
//
// The file releases.txt lists the tested releases. docs/design/go-releases.md says how to add one.
package overlay
