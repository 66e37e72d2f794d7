//go:build amd64 || arm64

package external

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/testkit/realproc"
)

func TestTheFilesOfACheckerAreThoseThatItReads(t *testing.T) {
	realproc.Need(t)
	c := invariant(t, `. ./imported; cat loaded; [ -f examined ]; [ -f missing ]; ask node now /a; cat answers; say ok`)
	dir, err := filepath.EvalSymlinks(c.dir)
	require.NoError(t, err)
	for _, name := range []string{"imported", "loaded", "examined", "unused"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o666))
	}
	c.WatchFiles()
	require.Equal(t, outcome.Pass, check(c, writes("/a", "1")).Verdict)
	var own []string
	for _, path := range c.Files() {
		if filepath.Dir(path) == dir {
			own = append(own, filepath.Base(path))
		}
	}
	require.ElementsMatch(t, []string{"imported", "loaded", "examined"}, own)
}
