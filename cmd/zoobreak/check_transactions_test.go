package main_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCheckOfTransactions(t *testing.T) {
	t.Parallel()
	r := zoobreakIn(t, histories(t), "check", "write-skew.edn", "--isolation", "repeatable-read")
	require.Equal(t, 1, r.code, r.err)
	golden(t, "check-write-skew.golden", r.out)

	r = zoobreakIn(t, histories(t), "check", "write-skew.edn", "--isolation", "snapshot-isolation")
	require.Equal(t, 0, r.code, r.err)
	require.Contains(t, r.out, "anomalies seen that the level allows: G2-item")

	r = zoobreakIn(t, histories(t), "check", "--json", "write-skew.edn")
	require.Equal(t, 1, r.code, r.err)
	require.Equal(t, "snapshot-isolation", r.lines(t)[0]["strongest"])

	r = zoobreakIn(t, histories(t), "check", "write-skew.edn", "--isolation", "snapshot")
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, `"snapshot" is not among read-committed, snapshot-isolation`)
}

const (
	balances = "0 :invoke :read nil\n0 :ok :read {0 4, 1 6}"
	longFork = `0 :invoke :write [[:w 0 1]]
		1 :invoke :write [[:w 1 1]]
		2 :invoke :read [[:r 0 nil] [:r 1 nil]]
		3 :invoke :read [[:r 0 nil] [:r 1 nil]]
		2 :ok :read [[:r 0 1] [:r 1 nil]]
		3 :ok :read [[:r 0 nil] [:r 1 1]]`
)

func TestCheckGivesSomeTransactionsNoVerdict(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for text, want := range map[string]string{
		`{:type :invoke, :process 0, :f :txn, :value [[:w :x 1]]}`:                "it is a rw-register history",
		`{:type :ok, :value [[:append 1 1]]} {:type :ok, :value [[:append 1 1]]}`: "1 is appended to key 1 twice",
		`{:type :ok, :value [[:append 1 1] [:r 2 nil]]}`:                          "no committed transaction read a key that has an append",
		balances: "it is a bank history",
		longFork: "it is a long-fork history",
		`{:type :ok, :value [[:append 1 1] [:r 1 [1]]]}`: "the history has no :invoke",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "h.edn"), []byte(text), 0o666))
		r := zoobreakIn(t, dir, "check", "h.edn")
		require.Equal(t, 2, r.code, r.err)
		require.Contains(t, r.out, want)
	}
}

func TestCheckSaysWhatAPassHasSeen(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	const staleRead = "0 :invoke :txn [[:append 1 1]]\n0 :ok :txn [[:append 1 1]]\n1 :invoke :txn [[:r 1 nil]]\n1 :ok :txn [[:r 1 nil]]"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "h.txt"), []byte(staleRead), 0o666))
	r := zoobreakIn(t, dir, "check", "h.txt", "--isolation", "serializable")
	require.Equal(t, 0, r.code, r.err)
	require.Contains(t, r.out, "no read saw another transaction's append")
	require.Contains(t, r.out, "no committed transactions overlapped")
	require.Contains(t, r.out, "anomalies seen that the level allows: G-single-realtime")
	require.Contains(t, zoobreakIn(t, dir, "explain", "G-single-realtime").out, "rule G-single")
}

func TestCheckAtTheLevelOfSessions(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for reader, code := range map[string]int{":process 0": 1, ":process 1": 0, "": 2} {
		text := "{:type :ok :process 0 :value [[:append 1 1]]} {:type :ok " + reader + " :value [[:r 1 []]]}"
		require.NoError(t, os.WriteFile(filepath.Join(dir, "h.edn"), []byte(text), 0o666))
		r := zoobreakIn(t, dir, "check", "h.edn", "--isolation", "strong-session-serializable")
		require.Equal(t, code, r.code, r.out+r.err)
	}
}
