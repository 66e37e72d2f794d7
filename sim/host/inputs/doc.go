// Package inputs identifies what a run of real processes takes from its machine: the real files that it reads, and the
// processor. If a replay differs from the saved run, a comparison of their inputs names the likely cause.
//
// A run only lists its files. They are summed when a finding is saved, or when a replay differs.
//
// Owns: the sums, their two stored forms, and their comparison.
//
// Does not own: which files a run has opened (sim/host/trap), or where sums are stored (hunt).
//
// May import: sim/host/abi, history/recorded. It is outside the pure zone, because it reads real files.
//
// Start reading at: Sum.
package inputs
