package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A soak goes on with the seed after the last one in its ledger, and its report adds up.
func TestASoakGoesOnWhereItsLedgerEnds(t *testing.T) {
	t.Parallel()
	long(t)
	ledger := filepath.Join(t.TempDir(), "soak.jsonl")
	for range 2 {
		r := zoobreakIn(t, ".", "soak", "servers-calm", "--seeds", "3", "--ledger", ledger)
		require.Zero(t, r.code, r.err)
	}
	lines, err := os.ReadFile(ledger)
	require.NoError(t, err)
	require.Equal(t, 2, strings.Count(string(lines), "\n"))
	r := zoobreakIn(t, ".", "soak", "servers-calm", "--report", "--json", "--ledger", ledger)
	require.Zero(t, r.code, r.err)
	all := r.lines(t)
	require.Len(t, all, 1)
	require.EqualValues(t, 1, all[0]["first"])
	require.EqualValues(t, 6, all[0]["last"])
	require.EqualValues(t, 0.5, all[0]["bound"])
	require.EqualValues(t, 0, all[0]["mismatches"])

	r = zoobreakIn(t, ".", "soak", "servers-calm", "wire", "--report", "--ledger", ledger)
	require.Zero(t, r.code, r.err)
	require.Contains(t, r.out, "6 seeds in all, each run twice\n6 distinct seeds over all versions of the source: 0 violations, 0 mismatches\n")
	require.Regexp(t, `wire +0 +none for the current source`, r.out)

	// What was run with another source says nothing about this one, and still counts as run.
	older := strings.ReplaceAll(string(lines), `"code":"`, `"code":"other`)
	require.NoError(t, os.WriteFile(ledger, []byte(older+strings.Replace(older, `"mismatches":0`, `"mismatches":1`, 1)), 0o666))
	r = zoobreakIn(t, ".", "soak", "servers-calm", "--report", "--ledger", ledger)
	require.Contains(t, r.out, "0 seeds in all, each run twice\n6 distinct seeds over all versions of the source: 0 violations, 1 mismatch\n")
	r = zoobreakIn(t, ".", "soak", "servers-calm", "--seeds", "2", "--ledger", ledger)
	require.Contains(t, r.out, "2 seeds in all, each run twice\n8 distinct seeds", "a new source gets new seeds")
}

func TestSoakRefusesWhatMeansNothing(t *testing.T) {
	t.Parallel()
	r := zoobreak(t, "soak", "lock")
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, "scenario lock is not deterministic")
	r = zoobreak(t, "soak", "servers", "--seeds", "0")
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, "--seeds is 0")
}
