// Package givingup decides which findings of a run only show that a program has given up, and turns those into warnings.
//
// A program may give up in a long outage, or at a fault after the usual duration. It has done so only if such a fault made a call
// of its own fail, and it then ended or failed on that error. That excuses this process, and what waited for it.
//
// Owns: what the history shows of that, the warnings, and the note on a finding that follows a long outage.
//
// Does not own: which faults are long or late (scenarios), or the kinds of exceptions (internal/histories/frames).
//
// May import: checkers, checkers/programs, clock, history, wire, runchecks, and the packages of internal/histories.
//
// Start reading at: Allow.
package givingup
