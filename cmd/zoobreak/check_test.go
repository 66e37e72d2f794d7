package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// histories are those that the README talks of.
func histories(t *testing.T) string {
	dir, err := filepath.Abs("../../examples/histories")
	require.NoError(t, err)
	return dir
}

func TestCheckOfTheExamples(t *testing.T) {
	t.Parallel()
	for name, code := range map[string]int{"register": 0, "register-stale-read": 1, "lock-two-holders": 1} {
		r := zoobreakIn(t, histories(t), "check", name+".edn")
		require.Equal(t, code, r.code, r.err)
		require.Empty(t, r.err)
		golden(t, "check-"+name+".golden", r.out)
		lines := zoobreakIn(t, histories(t), "check", "--json", name+".edn").lines(t)
		require.Len(t, lines, 1)
		require.Equal(t, "check", lines[0]["type"])
		require.Equal(t, map[int]string{0: "pass", 1: "fail"}[code], lines[0]["verdict"])
		require.NotEmpty(t, lines[0].list(t, "checks"))
	}
}

// What is easy to take for wrong, or for right. Each history is a few calls, as lines of JSON.
func TestCheckOfHardCases(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]struct{ rule, class string }{
		"stale-read":                {}, // of another client: nobody promises more
		"sync-then-stale-read":      {"R5-sync-then-read", "limitation"},
		"exists-watch-hole":         {}, // the node came and went while the client was away
		"lost-write-surfaces":       {}, // its outcome was unknown
		"lost-write-surfaces-twice": {"W6-at-most-once", "bug"},
	} {
		line := zoobreakIn(t, filepath.Join("testdata", "hard"), "check", "--json", name+".jsonl").lines(t)[0]
		require.Equal(t, map[bool]string{true: "pass", false: "fail"}[want.rule == ""], line["verdict"], name)
		var found []string
		for _, c := range line.list(t, "checks") {
			for _, f := range c["findings"].([]any) {
				f := f.(map[string]any)
				found = append(found, f["rule"].(string), f["class"].(string))
				require.NotEmpty(t, f["quote"])
			}
		}
		require.Equal(t, strings.Fields(want.rule+" "+want.class), append([]string{}, found...), name)
	}
}

// A history is judged alike in whichever notation it is.
func TestCheckOfAConvertedHistory(t *testing.T) {
	t.Parallel()
	dir, first := t.TempDir(), filepath.Join(histories(t), "register-stale-read.edn")
	require.Contains(t, zoobreakIn(t, dir, "check", first, "--out", "lines.jsonl", "--json").out, `"signature":"LIN-register: register.read"`)
	got := zoobreakIn(t, dir, "check", "lines.jsonl", "--out", "again.edn", "--json")
	require.Equal(t, 1, got.code)
	require.Contains(t, got.out, `"signature":"LIN-register: register.read"`)
	before, err := os.ReadFile(first)
	require.NoError(t, err)
	after, err := os.ReadFile(filepath.Join(dir, "again.edn"))
	require.NoError(t, err)
	require.Equal(t, strings.Count(string(before), "\n{"), strings.Count("\n"+string(after), "\n{"), "behind the comment")
	require.Equal(t, 1, zoobreakIn(t, dir, "check", "again.edn").code)
}

// A run that was kept knows in which scenario it was, and is judged as there.
func TestCheckOfAnOutcome(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	dir := t.TempDir()
	ran := zoobreakIn(t, dir, "run", "recipe-semaphore", "--seed", "1", "--out", "kept", "--json")
	require.Zero(t, ran.code, ran.err)
	kept := filepath.Join("kept", "recipe-semaphore-seed-1", "outcome.json")
	judged := zoobreakIn(t, dir, "check", kept, "--json", "--out", "semaphore.jsonl")
	require.Zero(t, judged.code, judged.out)
	examined := map[any]any{}
	for _, c := range ran.lines(t)[0].list(t, "checks") {
		examined[c["name"]] = c["examined"]
	}
	for _, c := range judged.lines(t)[0].list(t, "checks") {
		require.Equal(t, examined[c["name"]], c["examined"], c["name"])
	}
	require.Zero(t, zoobreakIn(t, dir, "check", "semaphore.jsonl", "--model", "recipe-semaphore").code)
	require.Equal(t, 1, zoobreakIn(t, dir, "check", "semaphore.jsonl", "--model", "belief").code, "two hold it, as they may")

	converted := zoobreakIn(t, dir, "check", kept, "--out", "semaphore.edn")
	require.Contains(t, converted.err, "operations are left out of semaphore.edn")
	require.Equal(t, 1, zoobreakIn(t, dir, "check", "semaphore.edn").code, "to others it is a lock")
}

// What clients of ZooKeeper have recorded is judged by the zxids of their answers.
func TestCheckOfRecordedCalls(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	require.Zero(t, zoobreakIn(t, dir, "run", "calls", "--seed", "1", "--out", "kept").code)
	zoobreakIn(t, dir, "check", filepath.Join("kept", "calls-seed-1", "outcome.json"), "--out", "calls.jsonl")
	r := zoobreakIn(t, dir, "check", "calls.jsonl", "--json")
	require.Zero(t, r.code, r.out)
	examined := map[any]float64{}
	for _, c := range r.lines(t)[0].list(t, "checks") {
		examined[c["name"]] = c["examined"].(float64)
	}
	require.Greater(t, examined["witness"], 50.0)
}

func TestCheckOfNothing(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "x.edn"), []byte("{:type :info :f :start :process :nemesis}"), 0o666))
	r := zoobreakIn(t, dir, "check", "x.edn")
	require.Equal(t, 2, r.code)
	require.Equal(t, "VACUOUS  x.edn, 1 operation\n  because it has no client operations\n", r.out)

	r = zoobreakIn(t, dir, "check", "x.edn", "--model", "belief")
	require.Equal(t, "VACUOUS  x.edn, 1 operation\n  because it contains nothing that belief can check\n", r.out)
	r = zoobreakIn(t, dir, "check", "x.edn", "--model", "belive")
	require.Equal(t, 64, r.code)
	require.Contains(t, r.err, `--model "belive" is neither a checker nor a scenario; see: zoobreak list checkers`)
}

func TestCheckSaysWhenAHistoryPassesWithKeys(t *testing.T) {
	t.Parallel()
	// The read does not name its key when it is invoked, so the values are taken for pairs in one register.
	const start = "0 :invoke :write [1 5]\n0 :ok :write [1 5]\n0 :invoke :write [2 7]\n0 :ok :write [2 7]\n0 :invoke :read nil\n"
	const hint = "it passes with --keys"
	dir := t.TempDir()
	write(t, filepath.Join(dir, "right.txt"), start+"0 :ok :read [1 5]\n")
	write(t, filepath.Join(dir, "wrong.txt"), start+"0 :ok :read [1 7]\n")

	r := zoobreakIn(t, dir, "check", "right.txt")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, hint)
	require.Equal(t, 0, zoobreakIn(t, dir, "check", "right.txt", "--keys").code)
	require.NotContains(t, zoobreakIn(t, dir, "check", "right.txt", "--keys=false").out, hint)

	r = zoobreakIn(t, dir, "check", "wrong.txt")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.NotContains(t, r.out, hint)
}

func TestCheckNeverJudgesAPartOfAHistory(t *testing.T) {
	t.Parallel()
	const (
		write = `{"op":{"client":1,"kind":"register.write","name":"r","status":"ok","call":1,"return":2,"text":"1"}}` + "\n"
		read  = `{"op":{"client":1,"kind":"register.read","name":"r","status":"ok","call":3,"return":4,"text":"2"}}` + "\n"
		pairs = "0\t:invoke\t:write\t[1 5]\n0\t:ok\t:write\t[1 5]\n0\t:invoke\t:read\t[2 nil]\n0\t:ok\t:read\t[2 7]\n"
		adds  = `{"type":"invoke","f":"add","value":1,"process":0}{"type":"ok","f":"add","value":1,"process":0}`
	)
	for _, c := range []struct {
		file, text, flags string
		code              int
		says              string
	}{
		{"h.jsonl", "\uFEFF" + write + "\r\n" + read + "\n", "", 1, "LIN-register"},
		{"h.jsonl", write + read, "--model register", 1, "register-linearizable"},
		{"h.jsonl", write + strings.Replace(read, `"r"`, `"s"`, 1), "--model register", 0, "linear-register"},
		{"h.jsonl", write + strings.Replace(read, ".read", ".Read", 1), "", 2, `"register.Read" (line 2, 1 in all)`},
		{"h.jsonl", write + read + `{"fact":{"seq":5,"kind":"Applied"}}`, "", 2, `"Applied" (line 3, 1 in all)`},
		{"h.jsonl", write + strings.Replace(read, `"text":"2"`, `"value":2`, 1), "", 64, `line 2: the value of register.read belongs in "text"`},
		{"h.jsonl", write + read, "--initial 0", 64, "apply to Jepsen histories"},
		{"history.txt", pairs, "", 1, "guessed that values are [key value]"},
		{"latest/history.txt", pairs, "--keys --initial 7", 0, "PASS"},
		{"history.txt", pairs, "--keys=false --initial 7", 1, "FAIL"},
		{"history.json", adds, "", 2, "choose with --model"},
		{"history.json", adds, "--model counter", 2, "no counter was read"},
		{"history.json", adds, "--model linear-register", 2, ":add (line 1"},
		{"history.json", adds, "--model belief", 2, ":add (line 1)"},
	} {
		dir, path := t.TempDir(), c.file
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, c.file)), 0o777))
		require.NoError(t, os.WriteFile(filepath.Join(dir, c.file), []byte(c.text), 0o666))
		if strings.Contains(c.file, "history") {
			path = "."
		}
		r := zoobreakIn(t, dir, append([]string{"check", path}, strings.Fields(c.flags)...)...)
		require.Equal(t, c.code, r.code, "%v: %s%s", c, r.out, r.err)
		require.Contains(t, r.out+r.err, c.says)
	}
}
