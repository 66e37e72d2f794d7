package fs_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
)

// appender is a host with the files log and other, each of 100 durable bytes.
type appender struct {
	host
	now clock.Instant
}

type appenderStep func(*appender)

func appendTo(path string, n int) appenderStep {
	return func(a *appender) {
		f, _ := a.Open(nil, path, fs.ReadWrite|fs.Append, 0)
		f.Write([]byte(strings.Repeat("x", n)))
	}
}

func dataSync(path string) appenderStep {
	return func(a *appender) { finish(a.file(path).BeginDataSync()) }
}

func idle(seconds time.Duration) appenderStep {
	return func(a *appender) { a.now = a.now.Add(seconds * time.Second) }
}

// zerosAfter returns how many zeros a power loss after the steps leaves in the log.
func zerosAfter(t *testing.T, mode fs.Mode, key rng.Key, steps []appenderStep) int {
	d := fs.New(fs.Config{Mode: mode})
	d.LimitZerosToTails()
	for _, name := range []string{"log", "other"} {
		d.WriteFile(name, bytes.Repeat([]byte("x"), 100), 0o600)
	}
	a := &appender{}
	env := fs.Env{Root: "/data", Now: func() time.Time { return time.Unix(1, 0) }, Elapsed: func() clock.Instant { return a.now }}
	a.host = host{d.Mount(env), d}
	for _, step := range steps {
		step(a)
	}
	a.Unmount()
	loss := d.PowerOffAt(a.now, key)
	left, _ := d.ReadFile("log")
	data := bytes.TrimRight(left, "\x00")
	require.NotContains(t, string(data), "\x00", "data follows zeros")
	reported := slices.ContainsFunc(loss.Undone, func(l history.DiskLoss) bool { return l.Zeros })
	require.Equal(t, len(data) < len(left), reported)
	return len(left) - len(data)
}

func TestZeroTailsNeedACommitBeforeTheSync(t *testing.T) {
	type steps = []appenderStep
	record := appendTo("log", 40)
	beginSync := func(a *appender) { a.file("log").BeginDataSync() }
	overwrite := func(a *appender) { a.write("other", "y", 0) }
	truncate := func(a *appender) { a.file("log").Truncate(50) }
	forbid := func(a *appender) { a.disk.SetRules(engine.Rules{Choices: engine.Choices{NoZeroTails: true}}) }
	for _, c := range []struct {
		name  string
		steps steps
		zeros int
	}{
		{"no commit yet", steps{appendTo("log", 3*page), idle(4)}, 0},
		{"the timer commits", steps{record, idle(5)}, 40},
		{"an append after the commit", steps{record, idle(5), record}, 40},
		{"only the last block", steps{appendTo("log", 3*page), idle(5)}, page - 100},
		{"the last block is full", steps{appendTo("log", page-100), dataSync("log"), record, idle(5)}, 0},
		{"a sync restarts the timer", steps{record, idle(3), dataSync("log"), record, idle(3)}, 0},
		{"a slow sync", steps{record, beginSync, idle(9)}, 0},
		{"a sync that begins after the commit", steps{record, idle(5), beginSync}, 40},
		{"a sync that has ended", steps{record, idle(5), dataSync("log"), record}, 0},
		{"another file commits", steps{record, appendTo("other", 1), dataSync("other")}, 40},
		{"another file needs no commit", steps{record, overwrite, dataSync("other")}, 0},
		{"a truncation", steps{record, idle(5), truncate, record}, 0},
		{"the plan forbids zeros", steps{forbid, record, idle(5)}, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			for _, mode := range []fs.Mode{fs.Ext4, fs.Strict} {
				seen := map[int]bool{}
				for seed := range uint64(40) {
					seen[zerosAfter(t, mode, rng.New(seed), c.steps)] = true
				}
				require.Equal(t, map[int]bool{0: true, c.zeros: true}, seen)
			}
		})
	}
}
