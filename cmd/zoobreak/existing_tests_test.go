package main_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheTimeLimitIsForEachTest(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"suite.sh": `for i in 1 2 3 4; do sleep 20; echo "$1"; done`})
	for _, c := range []struct {
		limit, line string
		code        int
	}{{"30s", "--- PASS: TestSum", 0}, {"30s", "retrying", 1}, {"10s", "--- PASS: TestSum", 1}, {"2m", "retrying", 0}} {
		r := zoobreak("run", "--no-ensemble", "--time-limit", c.limit, "--", "sh", "suite.sh", c.line)
		require.Equal(t, c.code, r.code, "%v: %s", c, r.out+r.err)
		if c.code != 0 {
			require.Contains(t, r.out, "process-hang")
			require.Contains(t, r.out, "its time limit of "+c.limit)
		}
	}
}

func TestFlagsThatNeedAnEnsembleOrAnEndAreRefused(t *testing.T) {
	slowtest.EndToEnd(t)
	_, zoobreak := programsIn(t, nil)
	for _, flags := range [][]string{{"--no-ensemble", "--with=kills"}, {"--no-ensemble", "--apache"}, {"--no-ensemble", "--finish=false"}, {"--time-limit", "1m"}} {
		r := zoobreak(slices.Concat([]string{"run"}, flags, []string{"--", "true"})...)
		require.Equal(t, 64, r.code, r.out+r.err)
		require.Contains(t, r.err, flags[0])
	}
}

// dyingThread has a thread that raises always, or only if a delay lets the main thread go first.
const dyingThread = `import sys, threading, time
table = {} if sys.argv[1] == "always" else {"key": 1}
def read():
    for _ in range(5):
        time.sleep(0.001)
        table["key"]
for _ in range(5):
    thread = threading.Thread(target=read)
    thread.start()
    time.sleep(0.02)
    removed = dict(table)
    table.clear()
    thread.join()
    table.update(removed)
`

func TestAThreadOfAnExistingTestMayDieAsItDoesWithoutFaults(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"suite.py": dyingThread})
	for when, want := range map[string]int{"always": 0, "delayed": 1} {
		r := zoobreak("hunt", "--no-ensemble", "--with=threads", "--seeds=8", "--shrink=0", "-v", "--", "python3", "suite.py", when)
		require.Equal(t, want, r.code, r.out+r.err)
		require.Contains(t, r.out+r.err, "KeyError")
	}
}
