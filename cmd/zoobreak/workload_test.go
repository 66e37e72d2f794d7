package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// syncedRedis keeps every write that it acknowledges.
const syncedRedis = `roles:
  - name: redis
    server: true
    disk: true
    command: redis-server --protected-mode no --dir /simdisk --appendonly yes --appendfsync always
duration: 2s
settle: 2s
`

func TestCommandLinesOfAWorkload(t *testing.T) {
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	const add, read = "redis-cli -e -h $HOST sadd s $VALUE", "redis-cli -e -h $HOST smembers s"
	for _, c := range []struct {
		add, read string
		code      int
		want      string
	}{
		{add, read + " | sort", 0, "PASS"},
		{"'[ $VALUE != 1003 ] || exit 200; " + add + "'", read, 0, "PASS"},
		{"'[ $VALUE != 1003 ] || sleep 99; " + add + "'", read, 0, "PASS"},
		{"redis-cli -e -h $HOST sadd $(test $VALUE = 1003 && echo t || echo s) $VALUE", read, 1, `gets the acknowledgment of add "1003" at redis1`},
		{add, "false | sort", 2, "read never succeeded"},
		{add, "echo OK", 64, "the result of read must be the values"},
		{"no-such-program", read, 64, "the command cannot run: exit code 127"},
	} {
		r := runFile(syncedRedis+"faults: {max: 0}\nworkload:\n  kind: set\n  clients: 1\n  interval: 500ms\n  commands:\n    add: "+c.add+"\n    read: "+c.read, "--seed", "1")
		assert.Equal(t, c.code, r.code, "%v: %s%s", c, r.out, r.err)
		assert.Contains(t, r.out+r.err, c.want)
	}
}

func TestAKillOfADriverIsNoFinding(t *testing.T) {
	slowtest.ShortSeeds(t)
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	// It dies in the middle of its first answer to a read. Taken for complete, that would lose all values but one.
	const halfAnswer = `
workload:
  kind: set
  interval: 200ms
  driver: |
    while read -r id host call value; do
      if [ $call = add ]; then redis-cli -e -h $host sadd s $value && echo $id ok || echo $id unknown
      elif [ ! -e /tmp/died ]; then touch /tmp/died; printf '%s ok 1' $id; exit 1
      else values=$(redis-cli -e -h $host smembers s) && echo $id ok $values; fi
    done
with: [kills, pauses]`
	for _, seed := range []string{"1", "2"} {
		r := runFile(strings.Replace(syncedRedis, "settle: 2s", "settle: 10s", 1)+halfAnswer, "--seed", seed)
		assert.Zero(t, r.code, r.out+r.err)
	}
}

func TestWorkersOutliveTheFaults(t *testing.T) {
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	system := func(filter string) string { // the worker is still busy when the faults are over
		return strings.Replace(syncedRedis, "duration: 2s\nsettle: 2s", `  - name: worker
    command: |
      sleep 3
      while job=$(redis-cli -h redis1 blpop jobs 0 | tail -1); do `+filter+` echo "zoobreak: done $job"; done
duration: 2s
faults: {max: 0}
workload: {kind: jobs, clients: 1, interval: 500ms, commands: {submit: redis-cli -e -h redis1 rpush jobs $VALUE}}`, 1)
	}
	r := runFile(system(""), "--seed", "1")
	assert.Zero(t, r.code, r.out+r.err)
	assert.Contains(t, r.out, "every accepted job is done")
	r = runFile(system("[ $job = 1003 ] ||"), "--seed", "1")
	assert.Contains(t, r.out, "1 accepted job is never done, rule QUEUE-lost")

	r = runFile(system("sleep 9999;"), "--seed", "1")
	assert.Equal(t, 2, r.code, "a worker that declares no job in any run may be a mistake of the test: %s", r.out+r.err)
	const hangsInOneRunOfFour = `[ -n "$warm" ] || [ $(od -An -N1 -tu1 /dev/urandom) -ge 64 ] || sleep 9999; warm=1;`
	for seed := 1; seed <= 12 && r.code != 1; seed++ {
		r = runFile(system(hangsInOneRunOfFour), "--seed", strconv.Itoa(seed))
	}
	assert.Contains(t, r.out, "rule service-recovers")
}

// slowQueue is correct, but draining it takes longer than its settle time.
const slowQueue = `roles: [{name: redis, server: true, command: redis-server --protected-mode no --hz 1}]
faults: {max: 0}
duration: 2s
settle: 1s
workload:
  kind: queue
  clients: 1
  interval: 20ms
  timeout: 500ms
  driver: |
    while read -r id host call value; do
      if [ $call = enqueue ]; then redis-cli -e -h redis1 rpush q $value >/dev/null && echo $id ok || echo $id unknown
      else [ $ZOOBREAK_INSTANCE = 1 ] || sleep 0.3; echo $id ok $(redis-cli -e -h redis1 lpop q); fi
    done
`

func TestABacklogIsNoOutage(t *testing.T) {
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	r := runFile(slowQueue, "--seed", "1")
	assert.Zero(t, r.code, r.out+r.err)
	assert.Regexp(t, `, ([7-9]|\d\d)\.\d+s of virtual time`, r.out, "the drain must outlast the settle time")
}

func TestAWorkloadShowsReadinessAndRecovery(t *testing.T) {
	runFile := withRedis(t)
	if runFile == nil {
		return
	}
	system := func(server, rest string) string {
		return "roles: [{name: redis, server: true, command: '" + server + "'}]\nfaults: {max: 0}\nduration: 1s\n" + rest +
			"workload: {kind: set, interval: 500ms, commands: {add: redis-cli -e -h $HOST sadd s $VALUE, read: redis-cli -e -h $HOST smembers s}}"
	}
	const redis, slowProbe = "exec redis-server --protected-mode no --hz 1", "ready: 'true'\nprobe: sleep 30\n"
	for _, c := range []struct {
		file string
		code int
		want string
	}{
		{system("sleep 4; "+redis, ""), 0, "the system was ready at 4."},
		{system("sleep 9999", "ready_timeout: 2s\n"), 64, "the workload's first write fails: exit code 1: Could not connect"},
		{system(redis, slowProbe), 0, "PASS"},
		{system(redis, slowProbe+"settle: 8s\n"), 1, "so raise settle if that is soon enough"},
	} {
		r := runFile(c.file, "--seed", "1")
		assert.Equal(t, c.code, r.code, "%s\n%s%s", c.file, r.out, r.err)
		assert.Contains(t, r.out+r.err, c.want)
	}
}

// inCluster returns a function that runs zoobreak in a folder of examples/clusters, or nil outside the network namespace.
func inCluster(t *testing.T, folder string, needs ...string) func(env string, args ...string) result {
	l := enterLibrary(t, needs)
	if l == nil {
		return nil
	}
	return func(env string, args ...string) result {
		c := exec.Command(binary, args...)
		c.Dir, c.Env = example(t, "clusters/"+folder), slowtest.Env(t, pathWithJDK(), "XDG_CACHE_HOME="+l.dir, env)
		return run(t, c)
	}
}

func TestTheExampleDrivers(t *testing.T) {
	zoobreak := inCluster(t, "drivers", "/usr/bin/redis-server", "/usr/bin/python3", "/usr/bin/node", "/usr/bin/javac")
	if zoobreak == nil {
		return
	}
	classes := t.TempDir()
	r := run(t, exec.Command("javac", "-d", classes, example(t, "clusters/drivers/Driver.java")))
	require.Zero(t, r.code, r.err)
	for _, driver := range []string{"/usr/bin/python3 driver.py", "node driver.js", "java -cp " + classes + " Driver"} {
		r := zoobreak("DRIVER="+driver, "replay", "plan.json", "--", "redis.yaml")
		assert.Contains(t, r.out, "lost, rule SET-lost", "%s: %s", driver, r.err)
	}
}

func TestEtcdCluster(t *testing.T) {
	slowtest.ShortSeeds(t)
	zoobreak := inCluster(t, "etcd", "/usr/bin/etcd", "/usr/bin/etcdctl", "/usr/bin/python3")
	if zoobreak == nil {
		return
	}
	for _, seed := range []string{"1", "2"} {
		r := zoobreak("LINEARIZABLE=1", "run", "etcd.yaml", "--seed", seed)
		assert.Zero(t, r.code, r.out+r.err)
	}
	r := zoobreak("LINEARIZABLE=", "replay", "plan.json", "--", "etcd.yaml")
	assert.Contains(t, r.out, "rule LIN-register", r.err)
}

func TestSentinelCluster(t *testing.T) {
	slowtest.ShortSeeds(t)
	zoobreak := inCluster(t, "sentinel", "/usr/bin/redis-server", "/usr/lib/python3/dist-packages/redis")
	if zoobreak == nil {
		return
	}
	for _, seed := range []string{"1", "2"} { // it may lose writes, but must do nothing else wrong
		r := zoobreak("A=1", "run", "sentinel.yaml", "--seed", seed)
		assert.True(t, r.code == 0 || r.code == 1 && strings.Count(r.out, ", rule ") == strings.Count(r.out, ", rule SET-lost"), r.out+r.err)
	}
	r := zoobreak("A=1", "replay", "plan.json", "--", "sentinel.yaml")
	assert.Contains(t, r.out, "lost, rule SET-lost", r.err)
}

func TestTheDriversOfClustersHaveAtMost30Lines(t *testing.T) {
	files, _ := filepath.Glob(example(t, "clusters/*/[dD]river.*")) // the pattern is valid
	require.NotEmpty(t, files)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.LessOrEqual(t, strings.Count(string(text), "\n"), 30, file)
	}
}
