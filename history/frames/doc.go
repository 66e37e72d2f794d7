// Package frames parses the frames and exceptions that Java and Python print, and says whose code a frame is.
//
// It goes by names alone, so a signature that quotes a frame is the same in every copy of a project.
//
// Owns: the syntax of frames and exceptions, the kinds of exceptions, and the list of well-known libraries.
//
// Does not own: which lines form one trace (sim/host/trap/lines), or the user's source files (sim/callsites).
//
// May import: history.
//
// Start reading at: Parse.
package frames
