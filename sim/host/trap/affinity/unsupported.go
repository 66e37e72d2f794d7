//go:build !linux || !(amd64 || arm64)

package affinity

// Pin does nothing where real processes do not run.
type Pin struct{}

// Measure returns a function that does nothing.
func (*Pin) Measure() (end func()) { return func() {} }

// Release does nothing.
func (*Pin) Release() {}
