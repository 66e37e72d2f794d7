package gotest

import (
	"os"
	"path/filepath"
	"sync"
	"testing"
)

// packageDir is read at the start, because a test may leave it later.
var packageDir, _ = os.Getwd()

// Sources returns the Go files of the package under test. It returns none outside a test.
var Sources = sync.OnceValue(func() (all []string) {
	if !testing.Testing() {
		return nil
	}
	entries, _ := os.ReadDir(packageDir) // a test binary may run without its source
	for _, e := range entries {
		if filepath.Ext(e.Name()) == ".go" {
			all = append(all, filepath.Join(packageDir, e.Name()))
		}
	}
	return all
})
