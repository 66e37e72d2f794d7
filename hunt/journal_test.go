package hunt_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// journaled hunts with a page for each run, and is cut off behind so many, if that is not 0.
func journaled(t *testing.T, c hunt.Config, out, build string, cutOff int) (runs []hunt.Run, err error) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	c.Journal, err = hunt.OpenJournal(out, build, c, true)
	require.NoError(t, err)
	c.Journal.Every = 0
	c.Listen.Record = func(x hunt.Run) {
		if runs = append(runs, x); len(runs) == cutOff {
			cancel()
		}
	}
	_, _, err = hunt.Hunt(ctx, c)
	return runs, err
}

// A hunt that is resumed makes no run again, as their times show, and goes on as one that was never cut off.
func TestAHuntIsResumed(t *testing.T) {
	slowtest.Mark(t)
	for _, strategy := range []string{"", "guided"} {
		c, out := hunt.Config{Scenarios: only(servers()), From: 1, To: 24, Strategy: strategy, Pool: newPool(t, 1)}, t.TempDir()
		begun, err := journaled(t, c, out, "one build", 6)
		require.NoError(t, err)
		require.Less(t, len(begun), 20)

		whole, err := journaled(t, c, out, "another", 0)
		require.NoError(t, err)
		require.NotEqual(t, begun, whole[:len(begun)], "what one build has answered is not for another")

		resumed, err := journaled(t, c, out, "one build", 0)
		require.NoError(t, err)
		require.Equal(t, begun, resumed[:len(begun)])
		require.Len(t, resumed, 24)
		for i := range whole {
			require.Equal(t, whole[i].Digest, resumed[i].Digest, i)
		}
	}
}

// What is damaged, or stands in the place of something else, is run again.
func TestADamagedJournalCostsOnlyRuns(t *testing.T) {
	c, out := hunt.Config{Scenarios: only(servers()), From: 1, To: 4, Pool: newPool(t, 1)}, t.TempDir()
	first, err := journaled(t, c, out, "", 0)
	require.NoError(t, err)
	pages, err := filepath.Glob(filepath.Join(out, "journal-*", "*"))
	require.NoError(t, err)
	require.NoError(t, os.Rename(pages[3], pages[1]))
	require.NoError(t, os.Truncate(pages[2], 40))
	again, err := journaled(t, c, out, "", 0)
	require.NoError(t, err)
	require.Equal(t, first[0], again[0])
	for i := range first {
		require.Equal(t, first[i].Digest, again[i].Digest, i)
	}

	j, err := hunt.OpenJournal(out, "", c, false)
	require.NoError(t, err)
	require.False(t, j.Resumes())
	require.NoFileExists(t, pages[0], "a hunt that is not to resume begins anew")
}

// Workers that went down with their hunt are no finding of the one that resumes it.
func TestALostWorkerIsAskedAgain(t *testing.T) {
	c, out := hunt.Config{Scenarios: only(servers()), From: 1, To: 1, Pool: newPool(t, 1)}, t.TempDir()
	c.Pool.Abort()
	lost, err := journaled(t, c, out, "", 1)
	require.NoError(t, err)
	require.Equal(t, "worker-crashed", lost[0].Seen[0].Rule)
	c.Pool = newPool(t, 1)
	again, err := journaled(t, c, out, "", 0)
	require.NoError(t, err)
	require.Empty(t, again[0].Seen)
}

func TestAHuntForATimeIsResumedAtItsFirstSeed(t *testing.T) {
	c, out := hunt.Config{Scenarios: only(servers()), From: 5000, For: time.Hour, Pool: newPool(t, 1)}, t.TempDir()
	_, err := journaled(t, c, out, "", 1)
	require.NoError(t, err)
	c.From = 9000
	for _, resume := range []bool{true, false} {
		j, err := hunt.OpenJournal(out, "", c, resume)
		require.NoError(t, err)
		require.Equal(t, resume, j.Resumes())
		require.Equal(t, resume, j.From == 5000)
	}
}
