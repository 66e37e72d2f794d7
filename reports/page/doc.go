// Package page renders a finding as one HTML file that needs nothing else: no network, no server,
// no other file.
//
// Owns: Write, Overview (the page of a hunt), the templates, their style and script, and the addresses
// of steps.
//
// Does not own: what happened (reports), the steps, lanes and bars (travel.Model), or any
// decision. The script shows what it is given, and finds out nothing.
//
// May import: reports, reports/correct and reports/travel; else the
// standard library alone, because go test of a user builds this.
//
// Start reading at: Write, then view; in the script: show.
package page
