//go:build !linux || !(amd64 || arm64)

package hunt

// exchange swaps two directories.
func exchange(staged, dir string) error { return exchangeInSteps(staged, dir) }
