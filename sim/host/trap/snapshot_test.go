//go:build linux && (amd64 || arm64)

package trap_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/tape"
)

// branch is a run that branches after a second.
type branch struct {
	scenario   string
	root, seed uint64
	args       []string
	before     func(*guest)  // happens just before that
	shared     time.Duration // it is like others for so long afterwards
}

type branchResult struct {
	output string
	digest uint64
}

// in returns false if the session has failed.
func (b branch) in(t *testing.T, session *tape.Session) (branchResult, bool) {
	w := newWorld(t, b.root)
	w.adjust = func(c *trap.Config) { c.Tape = session }
	g := w.start(b.args...)
	defer g.Close()
	if w.pass(time.Second); b.before != nil {
		b.before(g)
		w.pass(0)
	}
	if !session.Branch() {
		return branchResult{}, false
	}
	g.Reseed(rng.New(b.seed))
	var passed time.Duration
	for at, ok := session.Next(); ok; at, ok = session.Next() {
		if w.pass(at - passed); !session.Reach(at) {
			return branchResult{}, false
		}
		passed = at
	}
	w.pass(time.Minute - passed)
	require.Nil(t, w.aborted, g.output())
	return branchResult{g.output(), w.kernel.Digest()}, true
}

// run requires the result of a run without snapshots.
func (b branch) run(t *testing.T, cache *tape.Cache) (string, tape.Use) {
	t.Helper()
	want, _ := b.in(t, nil)
	for session := range cache.Sessions(tape.Key{Scenario: t.Name() + b.scenario, Root: b.root}, b.shared) {
		if got, ok := b.in(t, session); ok {
			require.Equal(t, want, got)
			break
		}
	}
	return want.output, cache.TakeUse()
}

func newCache(t *testing.T) *tape.Cache {
	cache := new(tape.Cache)
	t.Cleanup(cache.Close)
	return cache
}

// marked returns a script, and a function that lists this process's children that run it, in no particular order.
func marked(t *testing.T) (args []string, running func() []int) {
	script := fmt.Sprintf("sleep 2; od -An -N4 -tu4 /dev/urandom # %s", t.Name())
	return []string{"/bin/sh", "-c", script}, func() (pids []int) {
		lists, _ := filepath.Glob("/proc/self/task/*/children")
		for _, list := range lists {
			children, _ := os.ReadFile(list)
			for _, child := range strings.Fields(string(children)) {
				if command, _ := os.ReadFile("/proc/" + child + "/cmdline"); strings.Contains(string(command), script) {
					pid, _ := strconv.Atoi(child)
					pids = append(pids, pid)
				}
			}
		}
		return pids
	}
}

func TestBranchesOfASnapshotAreLikeFreshRunsAndUnlikeEachOther(t *testing.T) {
	cache := newCache(t)
	args, running := marked(t)
	var outputs []string
	for seed := range uint64(3) {
		output, use := branch{seed: seed, args: args}.run(t, cache)
		assert.Equal(t, seed > 0, use.Restored, use.Why)
		assert.NotContains(t, outputs, output)
		outputs = append(outputs, output)
	}
	assert.Len(t, running(), 1)
	for root := range uint64(4) {
		branch{root: root, args: args}.run(t, cache)
	}
	assert.Len(t, running(), 2, "only the latest two roots have templates")
	_, use := branch{root: 2, args: args}.run(t, cache)
	assert.True(t, use.Restored, use.Why)
	cache.Close()
	assert.Empty(t, running())
}

func TestARunWithAnotherStartupBeginsAfresh(t *testing.T) {
	cache := newCache(t)
	args, running := marked(t)
	branch{args: args}.run(t, cache)
	for _, b := range []branch{
		{args: args, before: func(g *guest) { g.Stop() }}, {args: args, before: func(g *guest) { g.Kill() }}, {args: append(slices.Clone(args), "name")},
	} {
		_, use := b.run(t, cache)
		assert.Contains(t, use.Why, "differed")
		_, use = branch{args: args}.run(t, cache)
		assert.True(t, use.Restored, use.Why)
	}
	assert.Len(t, running(), 2)
}

func TestARunBeginsAfreshIfItsTemplateHasDied(t *testing.T) {
	cache := newCache(t)
	args, running := marked(t)
	branch{args: args}.run(t, cache)
	require.NoError(t, syscall.Kill(running()[0], syscall.SIGKILL))
	_, use := branch{args: args}.run(t, cache)
	assert.Contains(t, use.Why, "cannot be restored")
	_, use = branch{args: args}.run(t, cache)
	assert.True(t, use.Restored, use.Why)
}

func TestARunBeginsFromTheLatestCheckpointThatFitsIt(t *testing.T) {
	cache := newCache(t)
	args, running := marked(t)
	run := func(seed uint64, shared time.Duration) tape.Use {
		_, use := branch{seed: seed, args: args, shared: shared}.run(t, cache)
		return use
	}
	const early, late = 200 * time.Millisecond, 600 * time.Millisecond
	assert.False(t, run(1, early).Restored)
	assert.Len(t, running(), 2, "the start-up and a checkpoint")
	assert.Equal(t, tape.Use{Restored: true, Checkpoint: true}, run(1, late))
	assert.Len(t, running(), 3, "and a checkpoint of that")
	assert.Equal(t, tape.Use{Restored: true, Checkpoint: true}, run(1, late))
	assert.Equal(t, tape.Use{Restored: true}, run(1, 0))
	assert.Len(t, running(), 3)

	for root := range uint64(2) {
		branch{root: 1 + root, args: args}.run(t, cache)
	}
	assert.Len(t, running(), 2, "checkpoints go with their start-up")
}

func TestACheckpointOfAnotherRunIsDropped(t *testing.T) {
	cache := newCache(t)
	args := []string{"/bin/sh", "-c", "sleep 1.5; x=$(od -An -N4 -tu4 /dev/urandom); sleep 2; echo $x"}
	first, _ := branch{seed: 1, args: args, shared: time.Second}.run(t, cache)
	second, use := branch{seed: 2, args: args, shared: time.Second}.run(t, cache)
	assert.NotEqual(t, first, second)
	assert.Equal(t, tape.Use{Restored: true}, use)
	_, use = branch{seed: 2, args: args, shared: time.Second}.run(t, cache)
	assert.True(t, use.Checkpoint)
}

func TestTheNumberOfTemplatesIsBounded(t *testing.T) {
	slowtest.EndToEnd(t)
	cache := newCache(t)
	args, running := marked(t)
	for i := range 10 {
		branch{scenario: strconv.Itoa(i), args: args}.run(t, cache)
	}
	assert.Len(t, running(), 8)
	for i := range time.Duration(8) { // each would be a checkpoint of the one before
		branch{scenario: "9", args: args, shared: (1 + i) * 100 * time.Millisecond}.run(t, cache)
	}
	assert.Len(t, running(), 8+6)
	for i := range time.Duration(8) { // each is one of the start-up
		branch{scenario: "8", args: args, shared: (8 - i) * 100 * time.Millisecond}.run(t, cache)
	}
	assert.Len(t, running(), 8+6)
}

func TestTheMemoryOfTemplatesIsBounded(t *testing.T) {
	slowtest.EndToEnd(t)
	args, running := marked(t)
	args[2] = `x=$(head -c 2000000 /dev/zero | tr '\0' x); ` + args[2]
	cache := newCache(t)
	cache.Memory = 1 << 20
	_, use := branch{args: args}.run(t, cache)
	assert.Contains(t, use.Why, "the processes use more than 1 MiB")
	assert.Empty(t, running())

	cache.Memory = 24 << 20
	for i := range 6 {
		branch{scenario: strconv.Itoa(i), args: args}.run(t, cache)
	}
	assert.Less(t, len(running()), 6)
	_, use = branch{scenario: "5", args: args}.run(t, cache)
	assert.True(t, use.Restored, use.Why)
}

func TestASnapshotKeepsWhatForkDoesNot(t *testing.T) {
	slowtest.EndToEnd(t)
	binary := filepath.Join(t.TempDir(), "snapshot")
	out, err := exec.Command("cc", "-O1", "-pthread", "-o", binary, "testdata/snapshot.c", "-lm").CombinedOutput()
	require.NoError(t, err, "%s", out)
	const want = "thread 7 1 1 22\nshared 2 1\nshared 2 1\nshared 2 1\nprivate 1 1 1 1, signal 11\nwiped 0\nrandom"
	cache := newCache(t)
	for seed := range uint64(3) {
		output, use := branch{seed: seed, args: []string{binary}}.run(t, cache)
		assert.Contains(t, output, want)
		assert.Equal(t, seed > 0, use.Restored, use.Why)
	}
	for range 2 { // a private mapping of a file rules out checkpoints
		output, use := branch{args: []string{binary}, shared: 100 * time.Millisecond}.run(t, cache)
		assert.Contains(t, output, want)
		assert.Equal(t, tape.Use{Restored: true}, use)
	}
	for range 2 { // truncating a file takes the template's private pages of it
		output, use := branch{root: 1, args: []string{binary, "truncate"}}.run(t, cache)
		assert.Contains(t, output, want)
		assert.False(t, use.Restored)
	}
	output, use := branch{root: 2, args: []string{binary, "stay", "in vfork"}}.run(t, cache)
	assert.Contains(t, output, want)
	assert.Contains(t, use.Why, "a thread is in vfork")
}

func TestASnapshotDoesNotOutliveItsBinary(t *testing.T) {
	cache, binary := newCache(t), filepath.Join(t.TempDir(), "app")
	b := branch{args: []string{"/bin/sh", "-c", binary + "; echo $?; sleep 2"}}
	for code, source := range []string{"/bin/true", "/bin/false"} {
		content, err := os.ReadFile(source)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(binary, content, 0o755))
		for _, isRestored := range []bool{false, true} {
			output, use := b.run(t, cache)
			assert.Equal(t, strconv.Itoa(code), output)
			assert.Equal(t, isRestored, use.Restored, use.Why)
		}
	}
}
