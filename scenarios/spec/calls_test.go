package spec_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/workloads/workload"
)

// withAdd returns a file whose line 9 is the call add, given as "FORM TEXT".
func withAdd(call string) string {
	form, add, _ := strings.Cut(call, " ")
	read := map[string]string{"http": "http://$HOST/"}[form]
	if read == "" {
		read = "SMEMBERS s"
	}
	return oneServer + "  kind: set\n  env: {LINES: \"a\\nb\"}\n  " + form + ":\n    read: " + read + "\n    add: " + add + "\n"
}

func TestTheFormsOfABuiltInCall(t *testing.T) {
	for _, c := range [][2]string{
		{"redis sadd  s ${VALUE}", "db1: sadd s 1001"},
		{"redis [ZADD, a set, 1.50, $VALUE]\n    host: db\n    port: '7000'\n    password:", `db: ZADD "a set" 1.50 1001`},
		{"redis |\n      SADD s $VALUE\n      WAIT 1 0", "db1: SADD s 1001; WAIT 1 0"},
		{"http http://$HOST:81/$VALUE", "POST http://db1:81/1001"},
		{"http put http://$HOST/s v=$VALUE", "PUT http://db1/s v=1001"},
		{"http {url: http://$HOST/, body: {z: $VALUE, a: [9007199254740993]}}", `POST http://db1/ {"z":"1001","a":[9007199254740993]}`},
		{"http {url: http://$HOST/, body: [$VALUE, {sync: True}]}", `POST http://db1/ ["1001",{"sync":true}]`},
		{"http {url: http://$HOST/, body: $VALUE, failed: '409, 429', headers: {X: 1}, x-note: a}", "POST http://db1/ 1001"},
	} {
		s, err := readYAML(t, withAdd(c[0]))
		require.NoError(t, err, c[0])
		assert.Equal(t, c[1], s.System.Workload.BuiltIn.Describe(workload.Call{Name: "add", Value: "1001"}, "db1"))
	}
}

func TestAMistakeInABuiltInCallHasItsLine(t *testing.T) {
	const long = "http \n      url: http://$HOST/$VALUE\n      "
	for _, c := range [][2]string{
		{"sql INSERT", "line 7, workload.sql: there is no such field; a workload's built-in calls are plain http and redis"},
		{"redis ", "workload.redis: the call add is missing"},
		{"redis SADD s 1", "line 9, workload.redis.add: it must use $VALUE"},
		{"redis SADD $KEY $VALUE", "the add of a set has no $KEY"},
		{"redis SADD s $VALEU", "$VALEU is not among $HOST"},
		{"redis redis-cli sadd s $VALUE", "write the command alone"},
		{"redis SADD 's $VALUE", "is not closed"},
		{"redis SADD s $VALUE; WAIT 1 0", "one command on each line"},
		{"redis [SADD s $VALUE, WAIT 1 0]", "one command on each line"},
		{`redis "MULTI\nSADD s $VALUE"`, "its MULTI has no EXEC"},
		{"redis SADD s $VALUE\n    tls: true", "line 10, workload.redis.tls: a workload's built-in calls are plain"},
		{"redis SADD s $VALUE\n    port: 0", "line 10, workload.redis.port: "},
		{"redis SADD s $VALUE\n    write: x", "a set has no such call; the keys here are add, read, host"},
		{"http PUT https://$HOST/$VALUE", "line 9, workload.http.add: built-in calls have no TLS; for https write a driver"},
		{"http PUT http://localhost/$VALUE", "localhost is the client's own host"},
		{"http PUT /$VALUE", "it must be a line such as"},
		{"http curl http://$HOST/$VALUE", "it must be a line such as"},
		{long + "metod: PUT", "line 11, workload.http.add.metod: there is no such field"},
		{long + "headers: {X: $LINES}", "line 11, workload.http.add.headers.X: its value has a line break"},
		{long + "body: '{v: 1}'", "line 11, workload.http.add.body: it is not valid JSON"},
		{long + "failed: 5xx", `line 11, workload.http.add.failed: "5xx" is not a status`},
		{long + "success: 202\n      unknown: [202]", "line 12, workload.http.add.unknown: the status 202 cannot mean both"},
		{long + "absent: 404", "add returns no value"},
		{long + "error: .a | b", "is not a path"},
	} {
		_, err := readYAML(t, withAdd(c[0]))
		assert.ErrorContains(t, err, c[1], c[0])
	}
}

func TestBuiltInCallsDrawThePlansOfCommands(t *testing.T) {
	builtIn, err := readYAML(t, withAdd("redis SADD s $VALUE"))
	require.NoError(t, err)
	commands, err := readYAML(t, withAdd("commands echo $VALUE"))
	require.NoError(t, err)
	assert.Equal(t, commands.Draw(5), builtIn.Draw(5))
}
