package ownfiles

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// withoutRoom lets files be made but not grow, as a full disk does.
func withoutRoom(t *testing.T, write func() error) error {
	var limit syscall.Rlimit
	require.NoError(t, syscall.Getrlimit(syscall.RLIMIT_FSIZE, &limit))
	require.NoError(t, syscall.Setrlimit(syscall.RLIMIT_FSIZE, &syscall.Rlimit{Max: limit.Max}))
	defer syscall.Setrlimit(syscall.RLIMIT_FSIZE, &limit)
	return write()
}

func TestAFullDiskLeavesNothingAndItsErrorNamesThePath(t *testing.T) {
	dir := t.TempDir()
	file, out := filepath.Join(dir, "plan.json"), filepath.Join(dir, "out")
	assert.EqualError(t, withoutRoom(t, func() error { return WriteFile(file, []byte("{}")) }), "write "+file+": file too large")
	assert.EqualError(t, withoutRoom(t, func() error { return MakeDir(out, Output) }), "write "+out+": file too large")
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Empty(t, left)
}
