package protocol

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func redisRequests(commands ...string) (all string) {
	for _, c := range commands {
		all += fmt.Sprintf("*%d\r\n", len(strings.Fields(c)))
		for word := range strings.FieldsSeq(c) {
			all += fmt.Sprintf("$%d\r\n%s\r\n", len(word), word)
		}
	}
	return all
}

func TestWhatAReplySays(t *testing.T) {
	const get = "GET / HTTP/1.0\r\n\r\n"
	query, done := pg("Q", "x\x00"), func(tag string) string { return pg("C", tag+"\x00") }
	pgFails := func(code string) string { return pg("E", "C"+code+"\x00\x00") + pgReady }
	mysql := func(sql string, replies ...string) []string {
		return myLogin("\x00\x00", my(0, "\x03"+sql), my(1, replies...))
	}
	const myDeadlock = "\xff\xbd\x04#40001no"
	for want, dialogues := range map[Answer][][]string{
		Accepted: {
			{get, "HTTP/1.0 303 -\r\n\r\n"}, {redisRequests("EXEC"), "*1\r\n:1\r\n"}, mysql("COMMIT", zeros(7)),
			{query, done("INSERT 0 1") + pgReady}, {query, done("COMMIT") + done("BEGIN") + pg("Z", "T")},
		},
		Pending: {
			{redisRequests("MULTI", "SET a 1"), "+OK\r\n+QUEUED\r\n"}, {query, done("INSERT 0 1") + pg("Z", "T")},
			mysql("INSERT", zeros(3)+"\x01"+zeros(3)),
		},
		RolledBack: {{redisRequests("DISCARD"), "+OK\r\n"}, {query, done("ROLLBACK") + pgReady}, mysql("ROLLBACK", zeros(7))},
		Refused: {
			{get, "HTTP/1.0 404 -\r\n\r\n"}, {get, "HTTP/1.0 307 -\r\n\r\n"}, {redisRequests("EXEC"), "*1\r\n-ERR\r\n"},
			{query, done("INSERT 0 1") + pgFails("40001")}, mysql("COMMIT", myDeadlock),
		},
		Conflict: {
			{get, "HTTP/1.0 409 -\r\n\r\n"}, {redisRequests("EXEC"), "*-1\r\n"}, {query, pgFails("23505")},
			mysql("INSERT", "\xff\x26\x04#23000no"),
		},
		NoAnswer: {
			{get}, {query, done("COMMIT")}, {redisRequests("EXEC"), "*2\r\n:1\r\n-ERR\r\n"},
			{query, done("COMMIT") + pgFails("42601")}, mysql("INSERT; x", zeros(3)+"\x08"+zeros(3), myDeadlock),
		},
	} {
		for _, turns := range dialogues {
			calls := Calls(dialogue(1000, turns...))
			assert.Equal(t, want, calls[len(calls)-1].Answer, "%q", turns)
		}
	}
}

func TestWhatARedisCommandTouches(t *testing.T) {
	k, both := []Object{{Name: "k"}}, []Object{{Name: "k"}, {Name: "l"}}
	for command, want := range map[string]Meaning{
		"ZREVRANGEBYLEX k + -": {Effect: Reads, Objects: k},
		"JSON.GET k":           {Effect: Reads, Objects: k},
		"JSON.SET k . 1":       {Effect: Writes, Objects: k},
		"XINFO GROUPS k":       {Effect: Reads, Objects: k},
		"BLMPOP 5 2 k l LEFT":  {Effect: Writes, Objects: both},
		"ZUNIONSTORE k 1 l":    {Effect: Writes, Objects: both},
		"DEL k l":              {Effect: Writes, Objects: both, Replaces: true},
		"SCAN 0":               {Effect: Reads},
	} {
		assert.Equal(t, want, Calls(dialogue(1000, redisRequests(command)))[0].Meaning, command)
	}
}

func TestRedisRepliesStayWithTheirRequests(t *testing.T) {
	muted := redisRequests("client reply skip", "DEL a", "GET a", "CLIENT REPLY OFF", "DEL b", "CLIENT REPLY ON")
	assert.Equal(t, []string{"client reply skip", "DEL a", "GET a => 1", "CLIENT REPLY OFF", "DEL b", "CLIENT REPLY ON => OK"},
		linesOf(dialogue(1000, muted, "+1\r\n+OK\r\n")))
	assert.Equal(t, []string{"SUBSCRIBE c => [subscribe, c]", "GET a => 1"},
		linesOf(dialogue(1000, redisRequests("SUBSCRIBE c", "GET a"), ">2\r\n+subscribe\r\n+c\r\n>1\r\n+message\r\n+1\r\n")))
}

func TestPostgresValuesFollowTheirFormatAndType(t *testing.T) {
	const binary, text = "\x00\x01\x00\x01", "\x00\x00"
	for _, c := range []struct{ format, kind, bytes, want string }{
		{text, "\x00\x15", "12", "12"},
		{binary, "\x00\x15", "12", "12594"},
		{binary, "\x00\x19", "abcd", "'abcd'"},
		{binary, "\x02\xbc", "\x3f\xc0\x00\x00", "1.5"},
		{binary, "\x04\x5a", zeros(8), "'2000-01-01 00:00:00'"},
		{binary, "\x00\x00", "\x01\x00\x00\x00", "16777216"},
	} {
		kind, field := zeros(2)+c.kind, "\x00\x01"+zeros(3)+string(rune(len(c.bytes)))+c.bytes
		lines := linesOf(dialogue(1000,
			pg("P", "s\x00SELECT $1\x00\x00\x00")+pg("D", "Ss\x00")+pg("S", ""),
			pg("t", "\x00\x01"+kind)+pg("T", "\x00\x01n\x00"+zeros(6)+kind+zeros(8))+pgReady,
			pg("B", "\x00s\x00"+c.format+field+c.format)+pg("E", zeros(5))+pg("S", ""),
			pg("D", field)+pg("C", "SELECT 1\x00")+pgReady))
		assert.Equal(t, "SELECT "+c.want+" => (n="+c.want+")", lines[1])
	}
}
