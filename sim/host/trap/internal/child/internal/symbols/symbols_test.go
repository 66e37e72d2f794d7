//go:build linux && (amd64 || arm64)

package symbols

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAGoProgramWithAnOverwrittenFirstSectionHasFunctions(t *testing.T) {
	content, err := os.ReadFile("/proc/self/exe")
	require.NoError(t, err)
	copy(content[wordAt(content, 0x28):], "a program header has been written over the header of section 0")
	f, err := Open(content)
	require.NoError(t, err)
	function, text := f.Go.LookupFunc("runtime.selectgo"), f.Section(".text")
	require.NotNil(t, function)
	place := f.At(function.Entry - text.Addr + text.Offset)
	require.Equal(t, "runtime.selectgo", place.Function)
	require.Contains(t, place.File, "select.go")

	for size := 0; size < len(content); size = 3*size + 1 {
		require.NotPanics(t, func() { Open(content[:size]) }, "%d bytes", size)
	}
}
