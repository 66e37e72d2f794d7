package main_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

const builtInSet = "workload: {kind: set, redis: {add: SADD s $VALUE, read: SMEMBERS s}}\n"

func TestBuiltInCallsOfEachKind(t *testing.T) {
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	const swap = `[EVAL, "return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('set', KEYS[1], ARGV[2])", 1, $KEY, $OLD, $VALUE]`
	for _, workload := range []string{
		"{kind: register, redis: {write: SET $KEY $VALUE, read: GET $KEY, cas: " + swap + "}}",
		"{kind: log, redis: {append: RPUSH l $VALUE, read: LRANGE l 0 -1, database: 3}}",
		"{kind: log, redis: {append: XADD l * v $VALUE, read: XRANGE l - +}}",
		"{kind: queue, fifo: true, redis: {enqueue: RPUSH q $VALUE, dequeue: LPOP q}}",
		"{kind: queue, redis: {enqueue: RPUSH q $VALUE, dequeue: LINDEX q 0, ack: LREM q 1 $VALUE}}",
	} {
		r := runFile(syncedRedis+"faults: {max: 0}\nworkload: "+workload, "--seed", "1")
		assert.Zero(t, r.code, "%s: %s%s", workload, r.out, r.err)
	}

	const worker = `  - name: worker
    command: |
      while job=$(redis-cli -e -h redis1 blmove q taken left right 0); do echo "zoobreak: done $job"; done
duration:`
	const jobs = "faults: {max: 0}\nworkload: {kind: jobs, interval: 500ms, redis: {submit: RPUSH q $VALUE}}"
	r := runFile(strings.Replace(syncedRedis, "duration:", worker, 1)+jobs, "--seed", "1")
	assert.Zero(t, r.code, r.out+r.err)
}

func TestWrongBuiltInCallsNeitherPassNorFind(t *testing.T) {
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	for _, c := range []struct {
		calls, more string
		code        int
		want        string
	}{
		{"add: SAD s $VALUE, read: SMEMBERS s", "ready_timeout: 2s", 64, "first write fails: the reply is ERR unknown command"},
		{"add: SAD s $VALUE, read: SMEMBERS s", "ready: 6379", 2, "ERR unknown command"},
		{"add: SAD s $VALUE, read: SMEMBERS s}, env: {TOKEN: ''", "ready_timeout: 2s", 64, "variable TOKEN is empty"},
		{"add: SADD s $VALUE, read: GET s", "", 2, "WRONGTYPE"},
		{"add: SADD s $VALUE, read: TYPE s", "", 64, "cannot read the reply to its read, `redis1: TYPE s`: `set`"},
		{"add: SADD s $VALUE, read: SMEMBERS t", "", 64, "> redis1: SMEMBERS t"},
	} {
		r := runFile(syncedRedis+"faults: {max: 0}\nworkload: {kind: set, redis: {"+c.calls+"}}\n"+c.more, "--seed", "1")
		assert.Equal(t, c.code, r.code, "%v: %s%s", c, r.out, r.err)
		assert.Contains(t, r.out+r.err, c.want)
	}
}

// The probe's program and the final read take turns on one host, and a killed client needs new sockets.
func TestBuiltInCallsGoOnInLaterIncarnations(t *testing.T) {
	slowtest.ShortSeeds(t)
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	const faults = "probe: redis-cli -e -h redis1 ping\nwith: [kills, pauses]\nfaults: {spare: [redis]}\n"
	for _, seed := range []string{"1", "2", "3", "4"} {
		r := runFile(syncedRedis+builtInSet+faults, "--seed", seed)
		assert.Zero(t, r.code, r.out+r.err)
	}
}

func TestAValueThatOnlyFaultsDamageIsAFinding(t *testing.T) {
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	const damagesAtRestart = `roles:
  - name: redis
    server: true
    disk: true
    command: |
      sed -i s/1001/1x01/ /simdisk/appendonlydir/*.aof
      exec redis-server --protected-mode no --dir /simdisk --appendonly yes --hz 1
faults: {kinds: [kill], spare: [workload]}
`
	r := runFile(damagesAtRestart+builtInSet, "--seed", "1")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, `read "1x01"`)

	r = runFile(damagesAtRestart+strings.Replace(builtInSet, "SMEMBERS", "TYPE", 1), "--seed", "1")
	assert.Equal(t, 64, r.code, r.out+r.err)
	assert.Contains(t, r.out+r.err, "cannot read the reply")
}
