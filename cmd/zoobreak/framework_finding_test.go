package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	rec "github.com/zoobreak/zoobreak/history/recorded"
)

func TestAFrameOfJavaHasItsPackage(t *testing.T) {
	inPackage, inNone := filepath.Join(t.TempDir(), "W.java"), filepath.Join(t.TempDir(), "W.java")
	require.NoError(t, os.WriteFile(inPackage, []byte("// A package of work.\npackage com.acme;\n"), 0o666))
	require.NoError(t, os.WriteFile(inNone, []byte("class W {}\n"), 0o666))
	for file, want := range map[string]string{inPackage: "com.acme.W.run", inNone: "W.run", "org/lib/W.java": "org.lib.W.run", "src/w.py": "W.run"} {
		require.Equal(t, want, qualified(rec.Line{File: file, Function: "W.run"}))
	}
}
