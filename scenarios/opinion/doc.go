// Package opinion asks other judges of a run than its scenario does.
//
// The witness (checkers/witness) compares what programs were told with the zxids that came with it.
// The models (checkers/linear) know none: they search for one order that explains what was told, so
// they say whether anybody can notice what another judge has found.
//
// Owns: who is asked of which run, and what their word means for a finding.
//
// Does not own: the judges, or the run (scenarios), which asks through Options.Second.
//
// May import: scenarios, history/outcome, checkers and its parts, history, sim/fault.
//
// Start reading at: Judge.
package opinion
