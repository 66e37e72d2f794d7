package main_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestALostWriteIsComparedWithItsReply(t *testing.T) {
	if withRedis(t) == nil {
		return
	}
	// Each case replaces the command for some values.
	set := func(cases string) string {
		return syncedRedis + noFaults + slowCalls + "kind: set\n  commands:\n    read: redis-cli -h redis smembers s\n" +
			"    add: c='sadd s'; case $VALUE in " + cases + " esac; timeout 1 redis-cli -h redis $c $VALUE || true\n"
	}
	const refused, unanswered, lost = "1003) c='saddd s';;", "1003) c='blpop q';;", "1004) c='sadd other';;"
	const driver = syncedRedis + noFaults + slowCalls + `kind: set
  driver: |
    while read -r id host call value; do
      if [ $call = read ]; then echo $id ok $(redis-cli -h $host smembers s)
      else redis-cli -h $host sadd$([ $value = 1003 ] && echo d) s $value >/dev/null; echo $id ok; fi
    done`
	assertRuns(t, nil, []fileCase{
		{set(""), 0, ""},
		{set(refused), 64, "from redis1: ERR unknown command"},
		{set(unanswered), 64, "it had got no reply"},
		{set(refused + lost), 1, `acknowledged values: "1004", acknowledged`},
		{driver, 1, "SET-lost"},
	})
}

func TestALoadThatGetsOnlyErrorsIsNoPass(t *testing.T) {
	slowtest.ShortSeeds(t)
	hunt := hunting(t)
	if hunt == nil {
		return
	}
	for command, code := range map[string]int{
		"-h redis incr a":  0,
		"-h redis incrr a": 64,
		"-h reddis incr a": 64,
		`-h redis incrr a; echo "zoobreak: reachable refusal"`: 0,
	} {
		load := "  - {name: load, command: 'while sleep 0.3; do redis-cli " + command + "; done'}\nduration:"
		r := hunt(strings.Replace(syncedRedis, "duration:", load, 1)+"probe: redis-cli -e -h redis ping\n", "--seeds", "1..2")
		assert.Equal(t, code, r.code, "%s\n%s%s", command, r.out, r.err)
		assert.Equal(t, code != 0, strings.Contains(r.err, "the role load gets only errors"), r.err)
	}
}
