package main_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// The program declares nothing, and only a kill in the milliseconds between two writes leaves half a pair.
func TestAKillFallsBetweenTwoWrites(t *testing.T) {
	slowtest.ShortSeeds(t)
	if !withKazoo(t) {
		return
	}
	const program = `import itertools, os, sys, time, kazoo.client, kazoo.retry
zk = kazoo.client.KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start_async().wait()
retry = kazoo.retry.KazooRetry(max_tries=-1, max_delay=0.2)
def create(*paths):
    t = zk.transaction()
    for path in paths:
        t.create(path)
    t.commit()
retry(create, "/left", "/right")
done = retry(zk.get_children, "/left")
assert set(done) <= set(retry(zk.get_children, "/right")), "half a pair"
for i in itertools.count(len(done)):
    time.sleep(1)
    if sys.argv[1] == "together":
        retry(create, f"/left/{i}", f"/right/{i}")
    else:
        retry(create, f"/left/{i}")
        retry(create, f"/right/{i}")`
	_, zoobreak := programsIn(t, map[string]string{"a.py": program})
	hunt := func(how string) result {
		return zoobreak("hunt", "-v", "--seeds=6..10", "--with=kills", "--without=reset,expire,cut,isolate,oneway,slowlink,slowdisk,pause,dnsfail,dnsslow",
			"--clients=1", "--workers=1", "--shrink=0", "--", "/usr/bin/python3", "a.py", how)
	}
	r := hunt("apart")
	require.Equal(t, 1, r.code, r.out+r.err)
	require.Contains(t, r.out, "half a pair")
	require.Contains(t, r.out, "at the request multi(create:/left/*)")
	r = hunt("together")
	require.Zero(t, r.code, r.out+r.err)
}
