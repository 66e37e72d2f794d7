// Package properties reads Java properties files as java.util.Properties does.
//
// Owns: the syntax (separators, comments, continuation lines, escapes) and the line numbers of
// each entry.
//
// Does not own: what keys mean (package server/zoocfg).
//
// May import: internal/lib/textfile for encodings and line ends, and golang.org/x/text for Latin-1.
//
// Start reading at: Parse.
package properties
