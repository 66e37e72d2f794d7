// Package opname names the operations of the ready workloads in a history. Reports need the names too, and may not import
// a checker.
//
// Owns: the names, and which operations write.
//
// Does not own: making the calls (workloads/workload), or checking them (checkers/collections).
//
// May import: history, history/edn.
//
// Start reading at: the constants in opname.go.
package opname
