//go:build !linux || !(amd64 || arm64)

package layer

// IsActive is false on this platform.
func IsActive() bool { return false }

// Pause does nothing.
func Pause() {}

// Resume does nothing.
func Resume() {}

// Keep does nothing.
func Keep(string) {}
