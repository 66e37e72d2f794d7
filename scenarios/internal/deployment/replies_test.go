package deployment

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net/capture"
)

var client, server = netip.MustParseAddrPort("10.0.1.1:40000"), netip.MustParseAddrPort("10.0.0.1:7")

// traffic has a connection for each list of requests and replies. Packet n is sent at 10n.
func traffic(connections ...[]string) *capture.Capture {
	c := &capture.Capture{Hosts: []capture.Host{{Addr: client.Addr()}, {Addr: server.Addr(), Name: "db1"}}}
	for stream, turns := range connections {
		for i, turn := range turns {
			at := clock.Instant(10 * (len(c.Packets) + 1))
			p := capture.Packet{Stream: uint32(stream + 1), From: server, To: client, Sent: at, Arrived: at + 1, Data: []byte(turn)}
			if i%2 == 0 {
				p.From, p.To, p.FromDialer = client, server, true
			}
			c.Packets = append(c.Packets, p)
		}
	}
	return c
}

func post(path, status string) []string {
	return []string{"POST " + path + " HTTP/1.0\r\n\r\n", "HTTP/1.0 " + status + "\r\n\r\n"}
}

// redis takes commands and replies in turn.
func redis(turns ...string) (encoded []string) {
	for i, turn := range turns {
		if words := strings.Fields(turn); i%2 == 0 {
			turn = fmt.Sprintf("*%d\r\n+%s", len(words), strings.Join(words, "\r\n+"))
		}
		encoded = append(encoded, turn+"\r\n")
	}
	return encoded
}

func TestWhatTheRepliesSayAboutAWrite(t *testing.T) {
	queued := redis("MULTI", "+OK", "SADD s 1003", "+QUEUED")
	for name, c := range map[string]struct {
		want    replyVerdict
		traffic *capture.Capture
	}{
		"success":                      {replyConfirmed, traffic(post("/1003", "200"))},
		"an error":                     {replyRefused, traffic(post("/1003", "503"))},
		"no reply":                     {replyMissing, traffic(redis("SADD s 1003"))},
		"a retry":                      {replyConfirmed, traffic(post("/1003", "503"), post("/1003", "200"))},
		"a retry that meets its write": {replyUnclear, traffic(post("/1003", "504"), post("/1003", "409"))},
		"a conflict":                   {replyRefused, traffic(post("/1003", "409"))},
		"a read that verifies it":      {replyConfirmed, traffic(redis("SADD s 1003"), redis("SMEMBERS s", "*1\r\n+1003"))},
		"another request fails":        {replyConfirmed, traffic(post("/1003", "200"), post("/10030", "404"))},
		"another request succeeds":     {replyRefused, traffic(post("/login", "200"), post("/1003", "503"))},
		"one of two copies fails":      {replyUnclear, traffic(post("/a/1003", "200"), post("/b/1003", "503"))},
		"an encoded value":             {replyRefused, traffic(post("/MTAwMw", "503"))},
		"an encoded value among more":  {replyUnclear, traffic(post("/MTAwMw", "200"), post("/log", "503"))},
		"a login fails":                {replyRefused, traffic(redis("AUTH x", "-LOADING"))},
		"a commit":                     {replyConfirmed, traffic(slices.Concat(queued, redis("EXEC", "*1\r\n:1")))},
		"a commit fails":               {replyRefused, traffic(slices.Concat(queued, redis("EXEC", "-EXECABORT", "QUIT", "+OK")))},
		"a commit without a reply":     {replyMissing, traffic(slices.Concat(queued, redis("EXEC")))},
		"no reply is due":              {replyUnclear, traffic([]string{redis("CLIENT REPLY OFF")[0] + redis("SADD s 1003")[0]})},
		"an unknown protocol too":      {replyUnclear, traffic(post("/1003", "503"), []string{"put 1003\n"})},
	} {
		assert.Equal(t, c.want, trafficOfClient(c.traffic, client.Addr()).Write("1003", 0, 1000).Verdict, name)
	}
}

func TestOnlyWhatTheClientHadSeenCounts(t *testing.T) {
	c := traffic(post("/1003", "200"))
	write := func() replyEvidence { return trafficOfClient(c, client.Addr()).Write("1003", 0, 20) }
	assert.Equal(t, []string{"to db1: POST /1003", "from db1: (no reply)"}, write().Lines())
	c.Hosts[0].Secret = true
	assert.NotContains(t, strings.Join(write().Lines(), ""), "1003")
	c.Omitted = 1
	assert.Equal(t, replyUnclear, write().Verdict, "an earlier attempt may be missing")
}

func TestALoadThatGetsOnlyErrors(t *testing.T) {
	many := slices.Repeat([][]string{post("/x", "404")}, firstPackets)
	for name, c := range map[string]struct {
		errors  int
		traffic *capture.Capture
	}{
		"a wrong path":         {firstPackets, traffic(many...)},
		"a late success":       {0, traffic(append(many, post("/x", "200"))...)},
		"errors after a login": {1, traffic(redis("AUTH x", "+OK", "INCRR a", "-ERR", "INCRR a"))},
		"a wrong password":     {1, traffic(redis("AUTH x", "-WRONGPASS"))},
		"a setting fails":      {0, traffic(redis("CLIENT SETINFO", "-ERR", "INFO", "+up"))},
		"an unknown protocol":  {0, traffic(post("/x", "404"), []string{"put 1\n"})},
	} {
		refused, certain := onlyErrorReplies(c.traffic, []netip.Addr{client.Addr()})
		assert.Len(t, refused, c.errors, name)
		assert.Equal(t, c.errors > 0, certain, name)
	}
}
