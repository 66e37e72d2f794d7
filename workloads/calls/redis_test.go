package calls_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/workloads/calls"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

func redisSet(t *testing.T, kind workload.Kind, server calls.RedisServer, lines map[string]string) *calls.Set {
	set := calls.NewSet(kind, map[string]string{"PASSWORD": "open sesame"})
	_, err := set.SetRedisServer(server)
	require.NoError(t, err)
	for name, text := range lines {
		commands, err := calls.SplitRedis(text)
		require.NoError(t, err)
		require.NoError(t, set.AddRedis(name, commands))
	}
	return set
}

// resp takes replies that are separated by "; ", and in which "|" ends a line.
func resp(replies string) []string {
	return strings.Split(strings.ReplaceAll(replies, "|", "\r\n"), "; ")
}

// commands returns the requests without their framing.
func (w *world) commands() string {
	text := regexp.MustCompile(`[*$]\d+\r\n`).ReplaceAllString(strings.Join(w.requests, "; "), "")
	return strings.NewReplacer("\r\n;", ";", "\r\n", " ").Replace(strings.TrimSpace(text))
}

func TestWhatARedisReplyMeans(t *testing.T) {
	const add, script, cas = "SADD s $VALUE", "EVAL x 0 $VALUE", "EVAL x 1 $KEY $OLD $VALUE"
	const waits, transaction = add + "\nWAIT 2 100", "MULTI\n" + add + "\nEXEC"
	for _, c := range []struct{ call, commands, replies, want string }{
		{"set add", add, ":1|", "ok -"},
		{"set add", add, ":1" + closes, "unknown: the reply of db1:6379 is incomplete"},
		{"set add", add, "HTTP/1.1 400 Bad|", "unknown: the reply is not in Redis's protocol"},
		{"set add", add, "-READONLY replica|", "failed: the reply is READONLY replica"},
		{"set add", add, "-ERR upstream timed out|", "unknown"},
		{"set add", add, "-BUSYKEY exists|", "unknown"},
		{"register write", "SET $KEY $VALUE get", "$-1|", "ok -"},
		{"register write", "SET $KEY $VALUE XX GET", "$-1|", "unknown"},
		{"register write", "SET $KEY $VALUE NX GET", "+1001|", "unknown"},
		{"set add", script, "-OOM in line 2|", "unknown"},
		{"set add", script, "-LOADING|", "failed"},
		{"set add", script, "$-1|", "ok -"},
		{"set add", waits, ":1|; :2|", "ok -"},
		{"set add", waits, ":1|; :1|", "unknown: WAIT confirms too few copies: 1"},
		{"set add", waits, ":1|; -LOADING|", "unknown"},
		{"set add", waits, ":1|; -MOVED 1 db2:6379|; :1|; :2|", "unknown"},
		{"set add", add + "\nWAITAOF 1 1 9", ":1|; *2|:1|:0|", "unknown"},
		{"set add", transaction, "+OK|; +QUEUED|; *1|:1|", "ok -"},
		{"set add", transaction, "+OK|; +QUEUED|; *2|:1|-WRONGTYPE|", "unknown"},
		{"set add", transaction, "+OK|; +QUEUED|; *-1|", "failed"},
		{"set add", transaction, "+OK|; +QUEUED|", "unknown: no answer"},
		{"set add", transaction, "+OK|", "failed: no answer"},
		{"set read", "SMEMBERS s", "*2|$4|1001|$4|1002|", "ok [1001 1002]"},
		{"set read", "SMEMBERS s", "*0|", "ok []"},
		{"set read", "TYPE s", "+set|", "corrupt [set]"},
		{"register write", "SET $KEY $VALUE NX", "$-1|", "unknown"},
		{"register read", "GET $KEY", "$-1|", "ok -"},
		{"register read", "HVALS $KEY", "*2|:1001|:1002|", "unreadable"},
		{"register cas", cas, ":1|", "ok -"},
		{"register cas", cas, ":0|", "failed"},
		{"register cas", cas, "$-1|", "unknown"},
		{"register cas", cas, ":1001|", "unreadable"},
		{"log append", "RPUSH l $VALUE\nWAIT 1 9", ":7|; :1|", "ok at 7"},
		{"log read", "LRANGE l 0 -1", "*2|+1001|+1002|", "ok map[1:1001 2:1002]"},
		{"log append", "XADD l * v $VALUE", "+1767225600000-12|", "ok at 1767225600000000012"},
		{"log read", "XRANGE l - +", "*1|*2|+5-1|*2|+v|+1001|", "ok map[5000001:1001]"},
		{"log read", "HGETALL l", "*2|+4|+1001|", "ok map[4:1001]"},
		{"log read", "SMEMBERS l", "*2|+1001|+1002|", "unreadable"},
		{"queue dequeue", "BLPOP q 0.1", "*2|+q|+1001|", "ok 1001"},
		{"queue dequeue", "BLPOP q 0.1", "*-1|", "ok -"},
		{"queue dequeue", "ZPOPMIN q", "*2|+1001|+5|", "ok 1001"},
	} {
		kind, name := split(c.call)
		w := newWorld(t, redisSet(t, kind, calls.RedisServer{}, map[string]string{name: c.commands}), resp(c.replies)...)
		assert.Regexp(t, "^"+regexp.QuoteMeta(c.want), w.call(name), c)
	}
}

func TestTheRedirectsOfARedisCluster(t *testing.T) {
	w := register(t, calls.RedisServer{}, resp("-MOVED 7 10.0.0.2:6379|; -ASK 7 db1:6379|; +OK|; +OK|")...)
	assert.Equal(t, "ok -", w.call("write"))
	assert.Equal(t, "db1 SET k1 1002; db2 SET k1 1002; db1 ASKING; db1 SET k1 1002", w.commands())

	w.script = slices.Repeat(resp("-MOVED 7 :6379|"), 20)
	assert.Equal(t, "failed: more than 10 redirects", w.call("write"))
	assert.Equal(t, 2, w.connections)

	w.script = resp("-MOVED 7 db2:6379|; +1001|")
	read := callOf("read")
	read.Replica.Host = "db1"
	w.begin(read)
	assert.Equal(t, "failed: the server redirects the read", w.end())
}

func TestEachConnectionLogsInOnce(t *testing.T) {
	server := calls.RedisServer{User: "app", Password: "$PASSWORD", Database: "2"}
	w := register(t, server, resp("-WRONGPASS|; +OK|; +OK|; +OK|; +1002|")...)
	assert.Equal(t, "failed: the reply is WRONGPASS", w.call("write"))
	assert.Equal(t, "ok -", w.call("write"))
	assert.Equal(t, "ok 1002", w.call("read"))
	assert.Equal(t, "db1 AUTH app open sesame; db1 AUTH app open sesame; db1 SELECT 2; db1 SET k1 1002; db1 GET k1", w.commands())
}

func TestQuotesInRedisCommands(t *testing.T) {
	commands, err := calls.SplitRedis(" EVAL \"a 'b';\n\\x41\\\"\\n\" '' 'it\\'s'\t{s}é \r\n\r\nwait 1 0\n")
	require.NoError(t, err)
	assert.Equal(t, [][]string{{"EVAL", "a 'b';\nA\"\n", "", "it's", "{s}é"}, {"wait", "1", "0"}}, commands)
}

func TestCallsThatCannotFitTheirWorkload(t *testing.T) {
	type file = map[string]string
	const move, remove = "LMOVE q w LEFT RIGHT", "LREM w 1 $VALUE"
	for _, c := range []struct {
		kind            workload.Kind
		calls           file
		onlyRedis, fits bool
	}{
		{workload.Queue, file{"dequeue": "BLPOP q 0"}, false, false},
		{workload.Queue, file{"dequeue": "BZMPOP 1 1 q MIN"}, false, false},
		{workload.Queue, file{"dequeue": "BLPOP q 0.5"}, true, true},
		{workload.Queue, file{"dequeue": "MULTI\nBLPOP q 0\nEXEC"}, true, true},
		{workload.Queue, file{"dequeue": "LINDEX q 0"}, true, false},
		{workload.Queue, file{"dequeue": "LINDEX w 0", "ack": remove}, true, true},
		{workload.Queue, file{"dequeue": move}, true, true},
		{workload.Queue, file{"dequeue": move, "ack": remove}, true, false},
		{workload.Queue, file{"dequeue": move, "ack": remove}, false, true},
		{workload.Queue, file{"dequeue": "LMOVE w w LEFT RIGHT", "ack": remove}, true, true},
		{workload.Log, file{"append": "LPUSH l $VALUE\nWAIT 1 0", "read": "LRANGE l 0 -1"}, false, false},
		{workload.Log, file{"append": "RPUSH l $VALUE", "read": "LRANGE l 0 -1"}, true, true},
	} {
		misfit := redisSet(t, c.kind, calls.RedisServer{}, c.calls).Misfit(timeout, c.onlyRedis)
		assert.Equal(t, c.fits, misfit == nil, "%v: %v", c, misfit)
	}
}
