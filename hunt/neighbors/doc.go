// Package neighbors finds a saved failure again after the code has changed.
//
// A shrunk plan is fragile: one more request moves every later event, and the plan passes although the bug is still there. Its
// neighbors are plans that are made from it, in several families. When a plan is kept, Measure finds a family that fails
// often. When the plan passes later, Search runs as many neighbors as that rate calls for. Other timing seeds alone would
// not do, and a real fix changes the shape of a run too. No confidence level is printed, because an edit can lower the rate.
//
// Owns: the families, how many neighbors run, and the evidence that they give. All budgets are counts, so a result is the same
// on every machine.
//
// Does not own: running a plan, the state of a saved plan, or its file (hunt).
//
// May import: scenarios, sim/fault, hunt/internal/effort, reports, clock and internal/lib.
//
// Start reading at: Family, then Set.Measure and Set.Search.
package neighbors
