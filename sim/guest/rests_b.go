//go:build zoobreak_exact

package guest

import _ "unsafe" // for linkname

// A goroutine that keeps reading the clock sleeps inside time.Now, for a limited time: see zoobreak_rests.go in the overlay.

//go:linkname restPollers runtime.exactRestPollers
func restPollers()

// forgetReadings starts the caller's count again, so its next reading causes no rest.
//
//go:linkname forgetReadings runtime.exactForgetReadings
func forgetReadings()

//go:linkname isResting runtime.exactResting
func isResting() bool
