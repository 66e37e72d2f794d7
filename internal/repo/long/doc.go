// Command long runs the checks that are too slow for CI, for a limited time. It starts with those that have waited longest, so
// each call goes on where the last one stopped. make long builds what the rows use, and starts it in the root of the checkout.
//
// Owns: the table of those checks, and the record of when each last ran.
//
// Does not own: what CI runs (.ci/run), or the size of a test (internal/testkit/slowtest).
//
// May import: only the standard library.
//
// Start reading at: table, and then schedule.
package main
