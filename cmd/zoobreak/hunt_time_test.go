package main_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestAHuntForATimeReportsEachDistinctCrash(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	const script = `echo "zoobreak: acquiring"; sleep 0.3; n=$(od -An -N1 -tu1 /dev/urandom)
if [ $n -lt 128 ]; then echo "FATAL job $n is gone"; else echo "FATAL no lease"; fi >&2; echo bye >&2; exit 1`
	_, zoobreak := programsIn(t, map[string]string{"w.sh": script})
	var r result
	for _, budget := range []string{"3s", "15s", "1m"} { // a busy machine may make too few runs to see both
		r = zoobreak("hunt", "--clients", "1", "--workers", "1", "--for", budget, "--shrink", "0", "--", "sh", "w.sh")
		if strings.Count(r.out, "seeds of process-crash") >= 2 {
			break
		}
	}
	assert.Equal(t, 1, r.code, r.err)
	assert.Regexp(t, `seeds of process-crash: exit code 1; role \w+; job # is gone: \d`, r.out)
	assert.Regexp(t, `seeds of process-crash: exit code 1; role \w+; no lease: \d`, r.out)
	assert.Contains(t, r.out, "crashed: no lease")
}

func TestAHuntForATimeEndsARunThatOutlastsIt(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"w.sh": `while :; do head -c 10000000 /dev/zero | sha512sum >/dev/null; done`})
	r := zoobreak("hunt", "--clients", "1", "--workers", "1", "--for", "200ms", "--", "sh", "w.sh")
	assert.Equal(t, 2, r.code, r.out)
	assert.Contains(t, r.err, "200ms was too short for the first run")
}

func TestAHuntStartsItsServersOnceForEachRoot(t *testing.T) {
	slowtest.EndToEnd(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"idle.yaml": leaderless})
	assert.Contains(t, zoobreak("hunt", "idle.yaml", "-v", "--workers", "1", "--seeds", "65..70").out, "1 run started afresh: the worker had no snapshot")
}

// The first turn of reset-sweep loses each client's first handshake, which is sent in the last instant of the start-up.
func TestAFaultAtTheFirstRequestNeedsNoSecondStartUp(t *testing.T) {
	slowtest.ShortSeeds(t)
	const client = "import os, time, kazoo.client; kazoo.client.KazooClient(os.environ['ZOOKEEPER']).start_async(); time.sleep(999)"
	if l := enterLibrary(t, []string{"/usr/lib/python3/dist-packages/kazoo"}, "python3", "-c", client); l != nil {
		results := t.TempDir()
		out := l.zoobreak("hunt", "-v", "--workers=1", "--clients=1", "--seeds=1..3", "--result="+filepath.Join(results, "r.json")).out
		assert.Contains(t, contentOf(t, results, "r.json"), "reset-sweep")
		assert.Contains(t, out, "1 run started afresh: the worker had no snapshot")
		assert.NotContains(t, out, "differed")
	}
}

func TestARunDoesNotWaitForARoleThatIsDownForGood(t *testing.T) {
	run := runsPlan(t)
	if run == nil {
		return
	}
	const file = `roles:
  - {name: db, server: true, disk: true, command: mkdir /simdisk/lock && exec redis-server --protected-mode no}
  - {name: idle, server: true, command: sleep 1000}
probe: redis-cli -e -h db1 ping
`
	r := run(file, "1", `{"kind": "restart", "who": "server 1", "at": "1s"}`)
	assert.Contains(t, r.out, "had not recovered 2s later", r.err)
	assert.Contains(t, r.out, "db crashed: mkdir: cannot create directory")
}
