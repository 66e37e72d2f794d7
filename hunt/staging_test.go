package hunt_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
)

func TestAFindingIsReplacedWholeOrNotAtAll(t *testing.T) {
	out, done := t.TempDir(), func(string) error { return nil }
	first := hunt.Seen(servers(), servers().Draw(1), &outcome.Outcome{Digest: "1", History: &history.Log{}}, outcome.Finding{Rule: "r", Signature: "r: s"})
	second := hunt.Seen(servers(), servers().Draw(2), &outcome.Outcome{Digest: "2"}, first.Finding)
	dir, err := first.Publish(out, done)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "notes.txt"), []byte("mine"), 0o666))

	_, err = second.Publish(out, func(string) error { return errors.New("the disk is full") })
	require.Error(t, err)
	require.True(t, first.SavedIn(out))
	require.False(t, second.SavedIn(out))

	_, err = second.Publish(out, done)
	require.NoError(t, err)
	require.True(t, second.SavedIn(out))
	require.NoFileExists(t, filepath.Join(dir, hunt.HistoryFile), "it is of the first plan")
	require.Equal(t, "mine", read(t, filepath.Join(dir, "notes.txt")))
	left, _ := filepath.Glob(filepath.Join(out, ".zoobreak-*"))
	require.Empty(t, left)
}
