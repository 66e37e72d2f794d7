// Package web lets a person play a game of cmd/zoobreak/internal/play in a browser.
//
// Owns: the page with its buttons, and what it is told.
//
// Does not own: the game, or who may ask: it lies behind a server that looks at that (reports/ui).
//
// May import: cmd/zoobreak/internal/play; reports/page for its look. It lies outside the pure zone: it answers HTTP.
//
// Start reading at: Page.ServeHTTP.
package web
