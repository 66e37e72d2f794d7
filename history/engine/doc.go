// Package engine says what a stored plan means. An engine is a version of the simulator's behavior. A plan records the
// engine that drew it, and keeps its digest for ever. Today's checkers judge its run, so no rule decides only a verdict.
// A stored signature must still match: see outcome.Outcome.Find. FewerLogLevels, FirstWordIsLevel and FewerKnownCauses only
// choose the words of a signature. They stay, because nothing else can derive the stored words.
//
// Owns: the rules, each of which is a behavior that a later engine corrected, and the table of the engines that have them.
// No other code compares engine numbers. It also says how a plan names its architecture.
//
// Does not own: the behaviors. The code that a rule affects reads its field.
//
// May import: nothing.
//
// Start reading at: For.
package engine
