package image

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestGeneratedFilesNeedNoRealDirectory(t *testing.T) {
	dir, m := filepath.Join(t.TempDir(), "etc"), &Image{WorkDir: "/home"}
	_, exists := m.Lookup(dir)
	require.False(t, exists)
	m.Generate(dir, func(name string) ([]byte, bool) { return []byte("zk1"), name == dir+"/hosts" })
	for _, name := range []string{dir, dir + "/hosts"} {
		_, exists = m.Lookup(name)
		require.True(t, exists, name)
	}
}
