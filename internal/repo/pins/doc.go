// Package pins is an internal part of zoobreak. Its tests replay the pinned plans, which show that stored plans keep their meaning.
//
// Owns: the replay and the recording of the pins in internal/repo/compat/testdata/pinned and pinned-arm64, their programs
// in Go, and the test that each engine rule is guarded by a pin.
//
// Does not own: the replay of a release's files through the command, which is in internal/repo/compat.
//
// May import: nothing. Its tests import scenarios and scenarios/spec.
//
// Start reading at: TestPinsKeepTheirResults.
package pins
