// Package chain finds the calls that led to a violation.
//
// Owns: the way back from an event of the evidence to its own requests, to the requests that their servers made for them,
// and to what else touched the same row, key or value. Programs carry no trace ids, so it goes by time and content. The
// result only chooses the steps of a timeline, and never decides a verdict.
//
// Does not own: decoding (history/traffic/protocol), or sentences and the other kinds of step (reports).
//
// May import: history/traffic/protocol, clock, and reports/internal/cause for its search of words.
//
// Start reading at: Follow.
package chain
