//go:build linux && (amd64 || arm64)

package trap_test

import (
	"slices"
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

// bootScript prints the time of day and a random number before it uses its state, and again afterwards.
const bootScript = `show() { echo $1 $(date +%T) $(od -An -N4 -tu4 /dev/urandom); }
read settings </simdisk/settings; show boot; echo >>/simdisk/state; show $settings; sleep 100`

// restarts is a run that branches after a second, and restarts its program 2 and 4 seconds later.
type restarts struct {
	seed     uint64
	shared   time.Duration
	settings string // if set, the second restart finds these
	killed   bool   // each restart is first killed before it has run
	args     []string
	branched func() // if set, it is called before the first restart
}

func (r restarts) in(t *testing.T, session *tape.Session) (branchResult, bool) {
	w := newWorld(t, 0)
	w.adjust = func(c *trap.Config) {
		c.Tape, c.State = session, "/simdisk/state"
		c.Machine.Disk.WriteFile("settings", []byte("usual\n"), 0o644)
	}
	g := w.start(r.args...)
	defer g.Close()
	if w.pass(time.Second); !session.Branch() {
		return branchResult{}, false
	}
	if g.Reseed(rng.New(r.seed)); r.branched != nil {
		r.branched()
	}
	restart := func() {
		g.Kill()
		g.host.Kill()
		g.Start()
	}
	for now := time.Second; now <= 6*time.Second && !w.kernel.Stopped(); now += time.Second {
		w.pass(time.Second)
		if at, ok := session.Next(); ok && at == now && !session.Reach(at) {
			return branchResult{}, false
		}
		if now == 4*time.Second && r.settings != "" {
			g.disk.WriteFile("settings", []byte(r.settings+"\n"), 0o644)
		}
		if now == 2*time.Second || now == 4*time.Second {
			if restart(); r.killed {
				restart()
			}
		}
	}
	return branchResult{g.output(), w.kernel.Digest()}, !session.Failed()
}

// run requires the result of a run without snapshots, and returns the words of each line of output.
func (r restarts) run(t *testing.T, cache *tape.Cache) (lines [][]string, use tape.Use) {
	t.Helper()
	if r.args == nil {
		r.args = []string{"/bin/sh", "-c", bootScript}
	}
	want, _ := r.in(t, nil)
	for session := range cache.Sessions(tape.Key{Scenario: t.Name()}, r.shared) {
		if got, ok := r.in(t, session); ok {
			require.Equal(t, want, got)
			break
		}
	}
	for line := range strings.Lines(want.output) {
		lines = append(lines, strings.Fields(line))
	}
	require.Len(t, lines, 6, want.output)
	return lines, cache.TakeUse()
}

func TestRestartsAreAlikeUntilTheyUseTheirState(t *testing.T) {
	cache := newCache(t)
	first, use := restarts{seed: 1}.run(t, cache)
	assert.Equal(t, 1, use.Boots, "the first restart has made the snapshot")
	second, use := restarts{seed: 2}.run(t, cache)
	assert.Equal(t, tape.Use{Restored: true, Boots: 2}, use)

	for _, boot := range [][]string{first[4], second[2], second[4]} {
		assert.Equal(t, []string{"boot", "00:00:00", first[2][2]}, boot)
	}
	assert.Equal(t, []string{"00:00:03", "00:00:05"}, []string{first[3][1], first[5][1]})
	assert.NotEqual(t, first[3][2], first[5][2])
	assert.NotEqual(t, first[3][2], second[3][2])
}

func TestACheckpointHoldsAProcessThatBeganFromASnapshot(t *testing.T) {
	slowtest.EndToEnd(t)
	cache := newCache(t)
	for _, shared := range []time.Duration{3 * time.Second, 5 * time.Second} {
		restarts{shared: shared}.run(t, cache)
	}
	_, use := restarts{shared: 3 * time.Second}.run(t, cache)
	assert.Equal(t, tape.Use{Restored: true, Checkpoint: true, Boots: 1}, use)
	_, use = restarts{shared: 5 * time.Second}.run(t, cache)
	assert.Equal(t, tape.Use{Restored: true, Checkpoint: true}, use)
}

func TestARunWhoseBootDiffersIsRepeatedWithoutItsSnapshot(t *testing.T) {
	slowtest.EndToEnd(t)
	cache := newCache(t)
	restarts{}.run(t, cache)
	lines, use := restarts{settings: "other"}.run(t, cache)
	assert.Equal(t, "other", lines[5][0])
	assert.Equal(t, tape.Use{Restored: true, WhyNoBoot: "the boot differed from that of the snapshot"}, use)
}

func TestAKillDuringABootCostsNoSnapshot(t *testing.T) {
	slowtest.EndToEnd(t)
	cache := newCache(t)
	restarts{killed: true}.run(t, cache)
	_, use := restarts{killed: true}.run(t, cache)
	assert.Equal(t, tape.Use{Restored: true, Boots: 2}, use)
}

func TestTheSnapshotOfABootEndsWithThatOfItsStartup(t *testing.T) {
	slowtest.EndToEnd(t)
	cache := newCache(t)
	args, running := marked(t)
	args[2] = strings.Replace(bootScript, "sleep 100", "read forever #", 1) + args[2]
	restarts{args: args}.run(t, cache)
	require.Len(t, running(), 2)
	cache.Close()
	assert.Empty(t, running())

	var ofStartup []int
	restarts{args: args, branched: func() { ofStartup = running() }}.run(t, cache)
	ofBoot := slices.DeleteFunc(running(), func(pid int) bool { return slices.Contains(ofStartup, pid) })
	require.Len(t, ofBoot, 1)
	require.NoError(t, syscall.Kill(ofBoot[0], syscall.SIGKILL))
	_, use := restarts{args: args}.run(t, cache)
	assert.Contains(t, use.WhyNoBoot, "cannot be restored")
	assert.Len(t, running(), 1)
}
