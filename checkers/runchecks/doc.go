// Package runchecks checks a run as such, whatever its service promises.
//
// Owns: the rules about how real processes and built-in programs end, the probe's recovery and runs that could not go on;
// and which findings a limit of the simulator explains.
//
// Does not own: which checkers judge a plan (scenarios), or what a run records (runner).
//
// May import: checkers and its parts, history, clock, wire, traceback; history/recorded and factkind.
//
// Start reading at: Processes.
package runchecks
