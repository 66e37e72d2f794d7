package main_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// luckyScript fails in a quarter of its runs, by what it draws after its start-up.
const luckyScript = `sleep 1; [ "$(od -An -N1 -tu1 /dev/urandom)" -ge 64 ] || echo "zoobreak: fail unlucky"; sleep 1000`

func TestSnapshotsChangeNoResult(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"w.sh": luckyScript})
	var results []string
	for _, workers := range []string{"1", "3"} {
		out := zoobreak("hunt", "-v", "--clients", "1", "--keep-going", "--seeds", "25..40", "--shrink", "5", "--workers", workers, "--", "sh", "w.sh").out
		assert.Regexp(t, `(?s)snapshots: [1-9]\d* runs skipped the start-up\n.* started afresh: the worker had no snapshot`, out)
		assert.Contains(t, out, "deterministic, replayed 1 of 1")
		// All seeds of a root fail if its observing run does.
		assert.Regexp(t, `unlucky +bug +([1-79]|1[0-5]) `, out, "each root has 8 runs, and those of some root differ")
		results = append(results, contentOf(t, onlyFinding(t, dir), "plan.json"))
	}
	assert.Equal(t, results[0], results[1])
	assert.Contains(t, results[0], `"root"`)
	assert.Contains(t, zoobreak("replay", onlyFinding(t, dir), "--", "sh", "w.sh").out, "\nreproduced:")
	assert.Regexp(t, `there [1-9] of them from a snapshot: 0 mismatches`, zoobreak("doctor", "--clients", "1", "--seeds", "1..6", "--", "sh", "w.sh").out)
}

func TestAFindingThatIsNotShrunkCostsNoSecondSnapshotOfItsRoot(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"w.sh": "echo hello; " + luckyScript})
	out := zoobreak("hunt", "-v", "--clients", "1", "--keep-going", "--seeds", "25..65", "--shrink", "0", "--workers", "1", "--", "sh", "w.sh").out
	assert.Contains(t, out, " 3 runs started afresh: the worker had no snapshot", "the seeds have three roots, of which a worker keeps two")
	assert.Contains(t, contentOf(t, onlyFinding(t, dir), "finding.json"), `"only_with_faults"`)
}

// runLine matches the seed and the digest of a run in the output of --json.
var runLine = regexp.MustCompile(`"type":"run".*?"seed":"(\d+)".*?"digest":"(\w+)"`)

func TestShardsAndWorkersRunASeedAlike(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"w.sh": luckyScript})
	digests := func(flags ...string) (all []string) {
		hunt := []string{"hunt", "--json", "--clients", "1", "--keep-going", "--seeds", "29..36", "--shrink", "0"}
		out := zoobreak(slices.Concat(hunt, flags, []string{"--", "sh", "w.sh"})...).out
		for _, run := range runLine.FindAllStringSubmatch(out, -1) {
			all = append(all, run[1]+" "+run[2])
		}
		return all
	}
	whole := digests("--workers", "1")
	require.Len(t, whole, 8)
	assert.ElementsMatch(t, whole, append(digests("--workers", "2", "--shard", "1/2"), digests("--workers", "1", "--shard", "2/2")...))
}

func TestWorkersThatGoAheadChangeNoResult(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const rarely = `sleep 1; [ "$(od -An -N1 -tu1 /dev/urandom)" -ne 0 ] || echo "zoobreak: fail unlucky"; sleep 1000`
	dir, zoobreak := programsIn(t, map[string]string{"w.sh": rarely})
	hunt := func(flags ...string) (seeds []int, digests []string) {
		out := zoobreak(slices.Concat([]string{"hunt", "--json", "--clients", "1", "--shrink", "0"}, flags, []string{"--", "sh", "w.sh"})...).out
		for _, run := range runLine.FindAllStringSubmatch(out, -1) {
			seed, err := strconv.Atoi(run[1])
			require.NoError(t, err)
			seeds, digests = append(seeds, seed), append(digests, run[2])
		}
		return seeds, digests
	}
	_, alone := hunt("--workers", "1", "--seeds", "200..600")
	require.Greater(t, len(alone), 100, "workers go ahead only after the first roots")
	plan := contentOf(t, onlyFinding(t, dir), "plan.json")
	require.NoError(t, os.RemoveAll(onlyFinding(t, dir)))
	_, together := hunt("--workers", "6", "--seeds", "200..600")
	assert.Equal(t, alone, together)
	assert.Equal(t, plan, contentOf(t, onlyFinding(t, dir), "plan.json"))

	seeds, _ := hunt("--workers", "6", "--keep-going", "--for", "8s")
	if len(seeds) == 0 { // on a busy machine the first run may outlast that
		seeds, _ = hunt("--workers", "6", "--keep-going", "--for", "1m")
	}
	require.NotEmpty(t, seeds)
	for i, seed := range seeds {
		require.Equal(t, seeds[0]+i, seed, "a hunt for a time leaves out no seed")
	}
}

func TestAShortHuntNoticesAProgramThatIsNotDeterministic(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	dir, zoobreak := programsIn(t, map[string]string{"w.sh": `read pause <input; sleep "1.$pause"; echo awake; sleep 1000`, "input": "0\n"})
	hunt := func() string {
		return zoobreak("hunt", "--clients", "1", "--workers", "1", "--seeds", "1..2", "--", "sh", "w.sh").err
	}
	require.NotContains(t, hunt(), "one process per run")

	ctx, stop := context.WithCancel(t.Context())
	var writer sync.WaitGroup
	defer writer.Wait()
	defer stop()
	writer.Go(func() {
		for n := 0; ctx.Err() == nil; n++ {
			next := filepath.Join(dir, "next")
			assert.NoError(t, os.WriteFile(next, fmt.Appendf(nil, "%06d\n", n), 0o666))
			assert.NoError(t, os.Rename(next, filepath.Join(dir, "input")))
			time.Sleep(time.Millisecond)
		}
	})
	assert.Contains(t, hunt(), "seed 2 ran differently even in two new processes")
}

func TestNoTemplateOutlivesAKilledHunt(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	dir, _ := programsIn(t, map[string]string{"w.sh": "sleep 1000; exit"})
	mark := "mark" + strconv.Itoa(os.Getpid())
	shells := func() (n int) {
		all, _ := filepath.Glob("/proc/[0-9]*/cmdline")
		for _, name := range all {
			if command, _ := os.ReadFile(name); strings.HasPrefix(string(command), "sh\x00w.sh\x00"+mark+"\x00") {
				n++
			}
		}
		return n
	}
	hunt := exec.Command(binary, "hunt", "--clients", "1", "--workers", "1", "--keep-going", "--seeds", "1..1000000", "--", "sh", "w.sh", mark)
	hunt.Dir = dir
	require.NoError(t, hunt.Start())
	defer hunt.Wait()
	defer hunt.Process.Kill()
	require.Eventually(t, func() bool { return shells() >= 2 }, time.Minute, time.Millisecond, "a template and its copy")
	require.NoError(t, hunt.Process.Kill())
	require.Eventually(t, func() bool { return shells() == 0 }, time.Minute, 10*time.Millisecond)
}

// copyDetector begins a C program. The halves of a split mapping merge again only if no fork came between, and mremap refuses to grow two mappings.
const copyDetector = `#define _GNU_SOURCE
#include <signal.h>
#include <errno.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>
static char *pages;
static void watch(void) {
	pages = mmap(0, 8192, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	pages[0] = pages[4096] = 1;
	mprotect(pages, 4096, PROT_READ);
}
static int copied(void) {
	mprotect(pages, 4096, PROT_READ | PROT_WRITE);
	if (mremap(pages, 8192, 12288, 0) == MAP_FAILED && errno == EFAULT) return 1;
	mprotect(pages, 4096, PROT_READ); // for the next call
	return 0;
}
static void say(const char *line) { puts(line); fflush(stdout); }
`

// huntCopyDetector hunts a program with that beginning and these statements.
func huntCopyDetector(t *testing.T, statements string, flags ...string) result {
	return buildCopyDetector(t, statements)(slices.Concat([]string{"hunt", "--clients", "1", "--workers", "1", "--seeds", "1..4"}, flags, []string{"--", "./copy"})...)
}

// buildCopyDetector returns the command in a directory that has such a program as ./copy.
func buildCopyDetector(t *testing.T, statements string) func(...string) result {
	dir, zoobreak := programsIn(t, map[string]string{"copy.c": copyDetector + "int main(void) {" + statements + " sleep(1000); }\n"})
	out, err := exec.Command("cc", "-o", filepath.Join(dir, "copy"), filepath.Join(dir, "copy.c")).CombinedOutput()
	require.NoError(t, err, "%s", out)
	return zoobreak
}

func TestMergedShardsReportMismatchesAsOneHuntDoes(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	for _, condition := range []string{"copied()", "!copied()"} {
		zoobreak := buildCopyDetector(t, `watch(); sleep(1); if (`+condition+`) say("zoobreak: fail it differs");`)
		hunt := func(flags ...string) result {
			return zoobreak(slices.Concat([]string{"hunt", "--clients", "1", "--workers", "1", "--seeds", "1..8", "--shrink", "0"}, flags, []string{"--", "./copy"})...)
		}
		whole := hunt()
		require.Equal(t, 70, whole.code, whole.err)
		for _, i := range []string{"1", "2"} {
			require.Equal(t, 70, hunt("--shard", i+"/2", "--out", "out"+i, "--result", i+".jsonl").code, condition)
		}
		merged := zoobreak("merge", "1.jsonl", "2.jsonl", "--out", "merged")
		assert.Equal(t, 70, merged.code, condition)
		assert.Contains(t, whole.err, merged.err, condition)
		assert.Contains(t, merged.err, "ran differently", condition)
	}
}

func TestAFindingThatOnlyASnapshotShowsIsUnconfirmed(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	r := huntCopyDetector(t, `watch(); sleep(1); if (copied()) say("zoobreak: fail this is a copy");`, "--shrink", "3")
	assert.Equal(t, 70, r.code, "neither a pass nor a violation")
	assert.Contains(t, r.err, "snapshots are off")
	assert.Contains(t, r.out, "replayed 0 of")
	assert.Contains(t, r.out, "It is unconfirmed")
	assert.Regexp(t, `this is a copy.*<- breaks the rule here`, r.out)
}

func TestAHuntDoesNotPassIfItsAuditShowsAFinding(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	r := huntCopyDetector(t, `watch(); sleep(1); if (!copied()) say("zoobreak: fail this is no copy");`)
	assert.Equal(t, 70, r.code, r.out)
	assert.Regexp(t, `snapshots are off: .*no finding, then .*this is no copy`, r.err)
}

func TestAfterAMismatchEarlierPassesAreRepeated(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const differs = `watch(); sleep(1); say(copied() ? "copy" : "original"); say("zoobreak: acquired"); say("zoobreak: released");`
	r := huntCopyDetector(t, differs+`unsigned char luck; getentropy(&luck, 1); if (!copied() && luck >= 224) say("zoobreak: fail unlucky");`, "--seeds", "1..32")
	assert.Regexp(t, `snapshots are off: seed \d+ .*\(digest`, r.err, "the audited run, which is the 32nd with second runs counted, passes both ways")
	assert.Regexp(t, `seed \d+ does not pass without a snapshot .*unlucky`, r.err)
	assert.Equal(t, 70, r.code, r.out)

	r = huntCopyDetector(t, differs, "--seeds", "1..32")
	assert.Contains(t, r.err, "repeating 31 of the earlier runs")
	assert.NotContains(t, r.err, "does not pass")
	assert.Zero(t, r.code, r.out)
}

func TestAProgramIsNotBlamedForWhatStopsOnlyItsCopy(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const refused = `{ syscall(272 /* unshare */, 0x40000000); return 1; }`
	r := huntCopyDetector(t, `watch(); sleep(1); if (copied()) `+refused)
	assert.Contains(t, r.err, "snapshots are off: seed 1 ")
	assert.NotContains(t, r.out, "undecided")

	r = huntCopyDetector(t, `sleep(1); `+refused)
	assert.NotContains(t, r.err, "snapshots are off")
	assert.Contains(t, r.out, "undecided")
}

func TestAProgramIsNotBlamedIfOnlyItsCopySpins(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const locks = `say("zoobreak: acquired"); say("zoobreak: released");`
	r := huntCopyDetector(t, `watch(); sleep(1); if (copied()) for (volatile unsigned long i = 0;; i++);`+locks, "--seeds", "1..2")
	assert.Contains(t, r.err, "snapshots are off: seed 1 ")
	assert.Zero(t, r.code, r.out+r.err)
}

func TestACheckpointThatChangesARunTurnsSnapshotsOff(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const afterStartup = `signal(SIGTERM, SIG_IGN); usleep(200000); watch();`
	run := buildCopyDetector(t, afterStartup+`for (int i = 0; i < 80; i++) usleep(copied() ? 99000 : 100000); say("zoobreak: fail always"); _exit(0);`)
	// A shorter plan has a checkpoint at its end. Shrinking must stop at such a plan, because only its result is replayed.
	var r result
	for runs := 3; runs <= 8 && !strings.Contains(r.err, "snapshots are off"); runs++ {
		r = run("hunt", "--clients", "1", "--workers", "1", "--seeds", "1..4", "--shrink", fmt.Sprint(runs), "--", "./copy")
	}
	assert.Contains(t, r.err, "snapshots are off")
	assert.Equal(t, 1, r.code, "a new process shows the finding too")
}

func TestASingleSeedSharesItsStartUpIfItHasSeveralRuns(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"w.sh": `echo "zoobreak: reachable start"; sleep 1000`})
	const restored = `snapshots: [1-9]\d* runs? skipped the start-up`
	assert.Regexp(t, restored, zoobreak("hunt", "-v", "--workers", "1", "--seeds", "1..1", "--", "sh", "w.sh").out)
	assert.NotRegexp(t, restored, zoobreak("hunt", "-v", "--no-faults", "--seeds", "1..1", "--", "sh", "w.sh").out)
}

func TestAHuntSaysWhyItHasNoSnapshots(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	const inVfork = "#include <unistd.h>\nint main(void) { if (vfork() == 0) { sleep(1); _exit(0); } sleep(1000); }\n"
	dir, zoobreak := programsIn(t, map[string]string{"vfork.c": inVfork})
	out, err := exec.Command("cc", "-o", filepath.Join(dir, "vfork"), filepath.Join(dir, "vfork.c")).CombinedOutput()
	require.NoError(t, err, "%s", out)
	r := zoobreak("hunt", "-v", "--clients", "1", "--workers", "1", "--seeds", "1..3", "--", "./vfork")
	assert.Regexp(t, `snapshots: 0 runs skipped the start-up\n.* started afresh: no snapshot can be made: a thread is in vfork`, r.out)
}
