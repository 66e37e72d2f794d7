package hunt_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
)

// leftBehind returns a finding that a hunt has saved in a directory of its own. All have one name.
func leftBehind(t *testing.T, digest string) hunt.Told {
	t.Helper()
	f := hunt.Told{Out: t.TempDir(), Dir: "lock", Digest: digest}
	require.NoError(t, os.Mkdir(filepath.Join(f.Out, f.Dir), 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(f.Out, f.Dir, hunt.FindingFile), []byte(`{"version": 1, "scenario": "lock", "digest": "`+digest+`"}`), 0o666))
	return f
}

func TestACopyOfAFindingLosesNothing(t *testing.T) {
	local, other := leftBehind(t, "aa"), leftBehind(t, "bb")
	require.NoError(t, os.WriteFile(filepath.Join(local.Out, "lock", "notes.txt"), nil, 0o666))
	for range 2 {
		require.NoError(t, other.CopyTo(local.Out))
	}
	require.NoFileExists(t, filepath.Join(local.Out, "lock", "notes.txt"))
	require.FileExists(t, filepath.Join(local.Out, "lock.1", "notes.txt"))
	require.NoDirExists(t, filepath.Join(local.Out, "lock.2"))

	elsewhere := t.TempDir()
	require.NoError(t, local.CopyTo(elsewhere), "what was put aside is found")
	require.FileExists(t, filepath.Join(elsewhere, "lock", "notes.txt"))
}

func TestADirectoryOfAnotherRunIsNoCopy(t *testing.T) {
	f := leftBehind(t, "aa")
	f.Digest = "bb"
	for _, out := range []string{f.Out, t.TempDir()} {
		require.ErrorContains(t, f.CopyTo(out), "is of another run: its digest is aa, not bb")
	}
}

func TestAGatheredResultPointsAtTheCopies(t *testing.T) {
	first, later, lost := leftBehind(t, "aa"), leftBehind(t, "bb"), hunt.Told{Out: "gone", Dir: "queue"}
	lost.Finding.Signature = "another"
	r, out := &hunt.Result{Findings: []hunt.Told{first, later, lost}}, t.TempDir()
	for range 2 {
		require.Len(t, r.Gather(out), 1)
		require.Equal(t, []string{out, later.Out, "gone"}, []string{r.Findings[0].Out, r.Findings[1].Out, r.Findings[2].Out})
		require.NoError(t, os.RemoveAll(first.Out))
	}
}
