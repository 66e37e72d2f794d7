package main_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestShrinkReplacesOnlyATestThatItWrote(t *testing.T) {
	dir := t.TempDir()
	require.Equal(t, 1, zoobreakIn(t, dir, "hunt", "naive-b13", "--shrink=0", "--no-neighbors").code)
	finding := onlyFinding(t, dir)
	shrink := func() result {
		return zoobreakIn(t, dir, "shrink", finding, "--runs=1", "--test=lock_test.go", "--out", t.TempDir())
	}
	for range 2 {
		r := shrink()
		require.Equal(t, 1, r.code, r.err)
	}
	for _, text := range []string{contentOf(t, dir, "lock_test.go") + "\nfunc TestMine(t *testing.T) {}\n", "package lock\n"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "lock_test.go"), []byte(text), 0o666))
		r := shrink()
		require.Equal(t, 64, r.code)
		require.Contains(t, r.err, "lock_test.go has text that zoobreak did not write")
		require.Equal(t, text, contentOf(t, dir, "lock_test.go"))
	}
}
