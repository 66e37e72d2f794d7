// Package blind holds the tests of the blind benchmark: one for each public bug report of its rounds, written from the
// docs alone. They need tier B, and those with a saved plan expect its bug. See README.md.
package blind
