package main_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// Somebody breaks a lock in the smallest terminal that there is, and the plan breaks it again.
func TestPlayInATerminal(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	out := t.TempDir()
	x := open(t, 80, 24, binary+" play naive-b13 --out "+out)
	x.shows("| ?")
	x.types("next A")
	for _, seen := range []string{"sends create2", "sends createContainer", "sends create2 /lock/017889aaf119d8cd-lock-", "sends getChildren2", "acquires /lock"} {
		x.types("next A")
		x.shows(seen)
	}
	x.types("next A")
	x.types("next A")
	screen := x.shows("client A reads the counter of /lock = 0")
	require.Contains(t, screen, "client A    believes that it holds /lock")
	require.Contains(t, screen, "next (Enter)", "all of it is on one screen")
	x.types("pause A 6")
	x.shows("for 6s pause client A")
	x.types("end")
	x.shows("undo goes back")
	x.types("quit")
	x.shows("it is over")

	dirs, err := filepath.Glob(filepath.Join(out, "play-naive-b13-*"))
	require.NoError(t, err)
	require.Len(t, dirs, 1)
	require.FileExists(t, filepath.Join(dirs[0], "report.html"))
	again := zoobreak(t, "replay", dirs[0])
	require.Equal(t, 1, again.code)
	require.Regexp(t, `(?s)\nreproduced:\nLost update under a lock, rule ME-effect`, again.out)
}
