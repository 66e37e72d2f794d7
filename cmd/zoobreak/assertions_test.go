package main_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/netns"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestAssertionsOverAHunt(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.ShortSeeds(t)
	if !netns.Enter(t) {
		return
	}
	_, zoobreak := programsIn(t, map[string]string{"good.sh": `
echo '{"antithesis_assert": {"assert_type": "reachability", "message": "drained", "hit": false, "must_hit": true}}' >> $ANTITHESIS_OUTPUT_DIR/sdk.jsonl
echo "zoobreak: sometimes retried false"
echo "INFO zoobreak: sometimes second $([ $ZOOBREAK_INSTANCE = 2 ] && echo true || echo false)"
exec sleep 1000`, "bad.sh": `
echo '{"antithesis_assert": {"assert_type": "always", "message": "even", "hit": true, "condition": false, "details": {"n": 3}}}' > $ANTITHESIS_SDK_LOCAL_OUTPUT
echo "zoobreak: unreachable lost"
exec sleep 1000`})
	const never = "2 of 3 assertions never held, so what they describe was not tested:\n" +
		"  reachable \"drained\": never reached\n  sometimes \"retried\": false in 12 reports\n" // each client in each run
	whole := zoobreak("hunt", "--clients", "2", "--seeds", "1..4", "--", "sh", "good.sh")
	require.Equal(t, 0, whole.code, whole.out)
	assert.Contains(t, whole.out, never)

	zoobreak("hunt", "--clients", "2", "--seeds", "1..4", "--shard", "1/2", "--result", "one.json", "--", "sh", "good.sh")
	zoobreak("hunt", "--clients", "2", "--seeds", "1..4", "--shard", "2/2", "--result", "two.json", "--", "sh", "good.sh")
	assert.Contains(t, zoobreak("merge", "one.json", "two.json").out, never)

	bad := zoobreak("run", "--clients", "1", "--", "sh", "bad.sh")
	assert.Equal(t, 1, bad.code)
	assert.Contains(t, bad.out, `rule assert-always [bug]: at 0.5`)
	assert.Contains(t, bad.out, `client A fails the assertion always "even": {"n":3}`)
	assert.Contains(t, bad.out, `client A reaches the assertion unreachable "lost"`)
}
