// Package shrink makes a failing plan small. It proposes candidates, and its caller runs them and says whether each still fails.
//
// Owns: the passes that remove and weaken the parts of a plan; the guesses that a failing run suggests, and the clues that they
// read from its history; the limits within which a correct program passes each candidate.
//
// Does not own: running candidates, the budget, or what counts as the same failure (hunt). A wrong clue costs a run, and never
// changes a verdict.
//
// May import: scenarios and the folders below it. It is in the pure zone, so equal answers give equal candidates.
//
// Start reading at: Plan, then Limits.Guess.
package shrink
