// Package ui shows the findings in a directory, and a hunt that goes on there, in a browser.
//
// Owns: the page that one watches, what is told to it, and who may ask: whoever knows the token, by an
// address that no name server decides about.
//
// Does not own: the reports, which are files that it hands out (reports/page and others), or the hunt,
// which leaves word of how far it is in a file (reports.Progress).
//
// May import: reports, reports/page for its look, history/outcome for values; else the standard library.
// It lies outside the pure zone: it serves HTTP, and looks at the directory again and again.
//
// Start reading at: Server.ServeHTTP, then look; in the script: show.
package ui
