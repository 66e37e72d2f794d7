package outcome

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestMatches(t *testing.T) {
	t.Parallel()
	const hang, loop = "program-stuck: waits in f; for a goroutine in g; no answer", "busy-loop: in f"
	for pattern, want := range map[string]bool{
		"program-stuck":             true,
		hang:                        true,
		"program-stuck: waits in f": true,
		"program-stuck: waits in f; for a goroutine in g": true,
		"program-stuck: no answer":                        true,
		"program-stuck: waits in":                         false,
		"program-stuck: waits in g":                       false,
		"other: no answer":                                false,
		hang + "; finer":                                  false,
		"stuck":                                           false,
	} {
		require.Equal(t, want, Matches(pattern, "program-stuck", hang), pattern)
	}
	const old = "stuck: guest: the simulation stands still: app/x.go:# (app.f) "
	require.True(t, Matches("stuck", "busy-loop", loop))
	require.True(t, Matches(old+"spins without blocking: for #s of real time", "busy-loop", loop))
	require.False(t, Matches(old+"waits for a mutex", "busy-loop", loop))
}
