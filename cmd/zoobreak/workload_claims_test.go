package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	slowCalls = "workload:\n  clients: 1\n  interval: 300ms\n  "
	noFaults  = "faults: {max: 0}\n"
	redisSet  = slowCalls + "kind: set\n  commands: {add: redis-cli -e -h redis1 sadd s $VALUE, read: redis-cli -e -h redis1 smembers s}\n"
)

func TestCallsThatCannotBeRightAreNoFinding(t *testing.T) {
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	const redis, hides = "redis-cli -h $HOST", "redis-cli -h $HOST -p $((VALUE == 1003 ? 1 : 6379))"
	const impossible, misfit = "no server received any bytes of that call", "reads back none of its"
	for _, c := range []struct {
		calls string
		code  int
		want  []string
	}{
		{`kind: set
  commands: {add: "` + hides + ` sadd s $VALUE || true", read: ` + redis + ` smembers s}`, 64, []string{impossible, "add 1003", "Connection refused"}},
		{`kind: queue
  commands: {enqueue: "` + hides + ` rpush q $VALUE || true", dequeue: ` + redis + ` lpop q}`, 64, []string{impossible, "enqueue 1003"}},
		{`kind: register
  driver: |
    while read -r id host call key value; do
      if [ $call = read ]; then echo $id ok $(redis-cli -h $host get $key)
      else [ $value != 1001 ] || redis-cli -h $host set $key $value >/dev/null; echo $id ok; fi
    done`, 64, []string{impossible, "own buffer"}},
		{`kind: set
  commands: {add: ` + redis + ` saddd s $VALUE, read: ` + redis + ` smembers s}`, 64, []string{"the reply was an error", "ERR unknown command"}},
		{`kind: register
  commands: {write: ` + redis + ` set $KEY $VALUE, read: ` + redis + ` get x$KEY}`, 64, []string{misfit}},
		{`kind: set
  commands: {add: "` + redis + ` sadd s$(test $VALUE != 1003 || echo x) $VALUE", read: ` + redis + ` smembers s}`, 1, []string{"SET-lost"}},
		{`kind: set
  commands: {add: "` + redis + ` $(test $VALUE = 1003 && echo type || echo sadd s) $VALUE", read: ` + redis + ` smembers s}`, 1, []string{"SET-lost", "exited with 0, but printed"}},
	} {
		r := runFile(syncedRedis+noFaults+slowCalls+c.calls+"\n", "--seed", "1")
		assert.Equal(t, c.code, r.code, "%s\n%s%s", c.calls, r.out, r.err)
		for _, want := range c.want {
			assert.Contains(t, r.out+r.err, want, c.calls)
		}
	}
}

// hunting is withRedis for a hunt.
func hunting(t *testing.T) func(file string, args ...string) result {
	if withRedis(t) == nil {
		return nil
	}
	dir, zoobreak := programsIn(t, nil)
	return func(file string, args ...string) result {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "system.yaml"), []byte(file), 0o666))
		return zoobreak(append([]string{"hunt", "system.yaml", "--workers", "1", "--shrink", "0"}, args...)...)
	}
}

func TestAHuntSaysWhetherItCanShowALostWrite(t *testing.T) {
	hunt := hunting(t)
	if hunt == nil {
		return
	}
	onVolume := strings.NewReplacer("disk: true", `volumes: ["data:/data"]`, "/simdisk", "/data").Replace(syncedRedis)
	jobs := func(roles string) string {
		worker := `  - {name: worker, command: 'while :; do job=$(redis-cli -h redis1 blpop q 0 | tail -1); [ -z "$job" ] && sleep 1 || echo "zoobreak: done $job"; done'}` + "\n"
		return strings.Replace(roles, "duration", worker+"duration", 1) + noFaults + slowCalls + "kind: jobs\n  commands: {submit: redis-cli -e -h redis1 rpush q $VALUE}\n"
	}
	const cannot = "this test cannot show a lost "
	const setupOnce = "setup: test ! -e /tmp/done && touch /tmp/done && redis-cli -e -h redis1 set schema 1\n"
	for _, c := range []struct{ file, want string }{
		{syncedRedis + noFaults + redisSet, ""},
		{jobs(syncedRedis), ""},
		{strings.NewReplacer("name: worker,", "name: worker, server: true,", "max: 0", "max: 0, spare: redis").Replace(jobs(syncedRedis)), ""},
		{onVolume + noFaults + "setup: redis-cli -e -h redis1 flushall\n" + redisSet, cannot + ".*the volume data of redis"},
		{jobs(onVolume), cannot + "job.*the volume data of redis"},
		{strings.Replace(syncedRedis, "duration", "  - {name: web, server: true, command: sleep 9999}\nduration", 1) + "faults: {max: 0, spare: redis}\n" + redisSet, cannot + ".*the spared role redis"},
		{strings.NewReplacer("    server: true\n", "    ready: 6379\n", "duration", "  - {name: web, server: true, command: sleep 9999}\nduration").Replace(syncedRedis) + noFaults + redisSet, cannot + ".*never reach the servers"},
		{syncedRedis + noFaults + setupOnce + strings.Replace(redisSet, "add: ", "add: redis-cli -h redis1 get schema | grep 1 && ", 1), "it was not established"},
	} {
		r := hunt(c.file, "--seeds", "1..1")
		code := 0
		if strings.HasPrefix(c.want, cannot) {
			code = 2
		}
		assert.Equal(t, code, r.code, "%s\n%s%s", c.file, r.out, r.err)
		assert.Regexp(t, c.want, r.out, c.file)
		assert.Equal(t, c.want != "", strings.Contains(r.out, "warning:"), "%s\n%s", c.file, r.out)
		checked := "Checked: lost writes"
		if strings.Contains(c.file, "kind: jobs") {
			checked = "Checked: lost jobs"
		}
		assert.Equal(t, !strings.HasPrefix(c.want, cannot), strings.Contains(r.out, checked), "%s\n%s", c.file, r.out)
	}
}

func TestAFindingNamesARoleWhoseFilesWereNotOnADisk(t *testing.T) {
	hunt := hunting(t)
	if hunt == nil {
		return
	}
	for want, roles := range map[string]string{
		"the role redis has no disk, so a power loss took its synced files too, such as /var/tmp/": strings.NewReplacer("    disk: true\n", "", "/simdisk", "/var/tmp").Replace(syncedRedis),
		"the role redis syncs files outside its disk, such as /tmp/":                               strings.Replace(syncedRedis, "/simdisk", "/tmp", 1),
	} {
		r := hunt(roles+"faults: {kinds: [powerloss]}\n"+redisSet, "--seeds", "1..10")
		assert.Equal(t, 1, r.code, r.out+r.err)
		assert.Contains(t, r.out, "Note: Check the test: "+want)
	}
	for file, persists := range map[string]string{"/tmp/redis.lock": "appendonly no", "/tmp/scratch": "appendonly yes"} {
		roles := strings.NewReplacer("command: ", "command: echo 1 > "+file+"; sync "+file+"; exec ", "appendonly yes", persists, "always", "no").Replace(syncedRedis)
		r := hunt(roles+"faults: {kinds: [powerloss]}\n"+redisSet, "--seeds", "1..10")
		assert.Equal(t, 1, r.code, r.out+r.err)
		assert.NotContains(t, r.out, "outside its disk")
	}
}

func TestReplicasThatDifferAreAFinding(t *testing.T) {
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	unreplicated := strings.Replace(syncedRedis, "disk: true", "count: 2\n    disk: true", 1) + noFaults + strings.Replace(redisSet, "redis1 smembers", "$HOST smembers", 1)
	r := runFile(unreplicated, "--seed", "1")
	assert.Equal(t, 1, r.code, r.out+r.err)
	assert.Contains(t, r.out, "gets 0 values from a read of everything at redis2")
}

// redisTransactions runs each transaction as one MULTI. MISTAKE is a statement that may spoil that.
const redisTransactions = `workload:
  kind: transactions
  isolation: serializable
  clients: 2
  interval: 100ms
  driver:
  - /usr/bin/python3
  - -c
  - |
    import json, subprocess, sys
    for line in sys.stdin:
        id, host, _, text = line.split()
        steps = [s for s in json.loads(text) if s["op"] != "sleep"]
        calls = [("rpush {key} {value}" if s["op"] == "append" else "lrange {key} 0 -1").format(**s) for s in steps]
        MISTAKE
        out = subprocess.check_output(["redis-cli", "--json", "-h", host], input="\n".join(["multi", *calls, "exec"]), text=True)
        print(id, "ok", [r for r in json.loads(out.splitlines()[-1]) if isinstance(r, list)], flush=True)
`

func TestTheCallsOfTransactionsAreCheckedToo(t *testing.T) {
	hunt := hunting(t)
	if hunt == nil {
		return
	}
	onVolume := strings.NewReplacer("disk: true", `volumes: ["data:/data"]`, "/simdisk", "/data").Replace(syncedRedis)
	for _, c := range []struct {
		roles, mistake string
		code           int
		want           string
	}{
		{syncedRedis, "pass", 0, "1 seed passed"},
		{onVolume, "pass", 2, "no verdict: this test cannot show a lost write"},
		{syncedRedis, `calls.append("flushall")`, 64, "reads back none of its"},
		{syncedRedis, `if "1001" in text: print(id, "ok", [], flush=True); continue`, 64, `"value":1001`},
	} {
		r := hunt(c.roles+noFaults+strings.Replace(redisTransactions, "MISTAKE", c.mistake, 1), "--seeds", "1..1")
		assert.Equal(t, c.code, r.code, r.out+r.err)
		assert.Contains(t, r.out+r.err, c.want)
		assert.Equal(t, c.roles == onVolume, strings.Contains(r.out, "warning"), r.out)
	}
}

func TestALockMustGetAHolderBesideAWorkload(t *testing.T) {
	if withRedis(t) == nil {
		return
	}
	for call, code := range map[string]int{"flock": 0, "mkdir": 1} {
		holders := "  - {name: w, server: true, count: 2, volumes: [/shared], command: sh lock.sh " + call + "}\n"
		file := strings.Replace(syncedRedis, "duration", holders+"duration", 1) + "faults: {kinds: [kill], roles: w}\naccept: [cannot-show-loss]\n" + redisSet
		_, zoobreak := programsIn(t, map[string]string{"lock.sh": shellLock, "locks.yaml": file})
		r := zoobreak("hunt", "--workers", "1", "--seeds", "1..4", "--shrink", "0", "locks.yaml")
		assert.Equal(t, code, r.code, r.out+r.err)
		assert.Contains(t, r.out, []string{"stalls, ", "lock-granted"}[code])
	}
}
