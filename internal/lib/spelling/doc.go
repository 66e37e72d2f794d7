// Package spelling finds the name that a mistyped one probably means.
//
// Owns: the distance between two words.
//
// Does not own: the valid names, or how close is close enough (scenarios/settings, server/zoocfg).
//
// May import: nothing of this module.
//
// Start reading at: Closest.
package spelling
