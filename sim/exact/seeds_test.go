//go:build zoobreak_exact

package exact_test

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/workloads"
	programs "github.com/zoobreak/zoobreak/workloads/guest"
)

var (
	seeds = flag.Int("exact.seeds", slowtest.Size(12, 30), "how many seeds of the lock run twice")
	from  = flag.Int("exact.from", 0, "the first of them, for a long check that is made in parts")
)

// seedsOnly is set, to "first count", for a process that prints the digests of some seeds.
const seedsOnly = "ZOOBREAK_TEST_SEEDS"

// troubledLock is three real clients under all that tier B can do to them. It is short, so that many seeds
// can be run, and long enough for sessions to expire.
func troubledLock() *scenarios.Scenario {
	s := scenarios.Guests("troubled", 3, 3, programs.Timeout, 8*time.Second, programs.Lock)
	s.Ops = func(key rng.Key, client int) []workloads.Op { return workloads.DrawLocks(key, client, 5, s.Duration) }
	s.Settle, s.Checkers = time.Second, nil
	s.PauseGuests()
	s.KillGuests()
	s.SkewGuests()
	return s
}

func lockDigest(seed int) string {
	s := troubledLock()
	return digestOf(s, s.Draw(uint64(seed)))
}

// backwards runs the last seed first, so that each finds its process in another state than the first time.
func backwards(first, count int) []string {
	digests := make([]string, count)
	for i := count - 1; i >= 0; i-- {
		digests[i] = lockDigest(first + i)
	}
	return digests
}

// again runs some seeds in a process of their own with so many processors; with none, in this one.
func again(t *testing.T, first, count, procs int) []string {
	if procs == 0 {
		return backwards(first, count)
	}
	return strings.Split(child(t, fmt.Sprintf("%s=%d %d", seedsOnly, first, count), procs), "\n")
}

func printSeeds(which string) {
	var first, count int
	fmt.Sscan(which, &first, &count)
	fmt.Print(strings.Join(backwards(first, count), "\n"))
}

// Each seed runs twice: for a third of them the second run is in this process, for the others in one with one
// processor or with two. The digest of all is for comparing builds.
func TestSeedsRepeat(t *testing.T) {
	batch, all, distinct := min(max(*seeds/3, 1), 100), sha256.New(), map[string]bool{}
	for first, end := *from, *from+*seeds; first < end; first += batch {
		count := min(batch, end-first)
		second := again(t, first, count, first/batch%3)
		for i := range count {
			require.Equal(t, lockDigest(first+i), second[i], "seed %d", first+i)
			fmt.Fprintln(all, second[i])
			distinct[second[i]] = true
		}
	}
	require.Equal(t, *seeds, len(distinct), "each seed is another run")
	t.Logf("%d seeds, each twice, together %x", *seeds, all.Sum(nil)[:8])
}

// A hunt finds something in a process that has run much, and replays it in one that has run nothing. What the
// standard library does at first use once made seed 99 differ, and one in ten of the others.
func TestTheFirstRunOfAProcessIsLikeLaterOnes(t *testing.T) {
	lockDigest(0)
	count := max(10, *seeds/40)
	for seed := 99; seed < 99+count; seed++ {
		require.Equal(t, lockDigest(seed), again(t, seed, 1, 1+seed%2)[0], "seed %d", seed)
	}
	t.Logf("%d seeds", count)
}
