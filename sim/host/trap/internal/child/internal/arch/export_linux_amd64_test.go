package arch

import "testing"

// WithoutXSAVE has the rest of a test save registers as on a processor that lacks it.
func WithoutXSAVE(t *testing.T) {
	had := hasXSAVE
	t.Cleanup(func() { hasXSAVE = had })
	hasXSAVE = false
}
