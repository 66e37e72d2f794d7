//go:build !linux || !(amd64 || arm64)

package offline

// Enter does nothing, because this platform has no such filter.
func Enter() {}

// Seal does nothing either.
func Seal() {}
