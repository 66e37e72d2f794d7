// Package engine says what a stored plan means. An engine is a version of the simulator's behavior. A plan records the
// engine that drew it, and must keep its digest and its signatures for ever.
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
