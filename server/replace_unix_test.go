//go:build unix

package server

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/node/quorum"
)

func TestRewrittenFilesKeepModeAndOwner(t *testing.T) {
	dir := t.TempDir()
	link, target := filepath.Join(dir, "zoo.cfg"), filepath.Join(dir, "target")
	require.NoError(t, os.WriteFile(target, []byte("superDigest=super:x\n"), 0o600))
	require.NoError(t, os.Chmod(target, 0o640))
	require.NoError(t, os.Symlink(target, link))
	if os.Getuid() == 0 {
		require.NoError(t, os.Chown(target, 1234, 5678))
	}
	access := func(name string) [3]uint32 {
		info, err := os.Stat(name)
		require.NoError(t, err)
		stat := info.Sys().(*syscall.Stat_t)
		return [3]uint32{uint32(info.Mode()), stat.Uid, stat.Gid}
	}
	want := access(target)

	require.NoError(t, writeDynamic(link, quorum.Simple(1), quorum.Member{}))
	for _, name := range []string{link, link + ".bak", link + ".dynamic.0"} {
		require.Equal(t, want, access(name), name)
	}
	text, err := os.ReadFile(target)
	require.NoError(t, err)
	require.Contains(t, string(text), "dynamicConfigFile=", "the link's target is rewritten")
}
