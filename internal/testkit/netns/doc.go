// Package netns runs a test in a network namespace that has only loopback. Simulated hosts have private addresses, so a
// test of real processes must not be able to reach a real network even if the code under test is wrong.
//
// Owns: starting the test again in a new namespace, and bringing up loopback there.
//
// Does not own: the guards around real processes (sim/host/trap).
//
// May import: internal/testkit/testlog.
//
// Start reading at: Enter.
package netns
