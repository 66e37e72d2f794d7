package reports

import (
	"fmt"
	"net/netip"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/edn"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/net/pcapng"
)

const db1, web1, web2, user1, user2 = -1, -2, -3, 1, 2

// system is a script with traffic. Each two hosts have one connection, without latency.
type system struct {
	script
	traffic capture.Capture
}

func addressOf(process int) netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom4([4]byte{10, 0, 0, byte(process)}), 80)
}

func (s *system) send(from, to int, fromDialer bool, data string) *capture.Packet {
	s.now += 1e5
	s.traffic.Packets = append(s.traffic.Packets, capture.Packet{
		Stream: 1<<(from+3) | 1<<(to+3), FromDialer: fromDialer, From: addressOf(from), To: addressOf(to),
		Sent: s.now, Arrived: s.now, Length: len(data), Data: []byte(data),
	})
	return &s.traffic.Packets[len(s.traffic.Packets)-1]
}

// redis returns the packet of the reply.
func (s *system) redis(from int, command, reply string) *capture.Packet {
	args := strings.Fields(command)
	s.send(from, db1, true, fmt.Sprintf("*%d\r\n+%s\r\n", len(args), strings.Join(args, "\r\n+")))
	return s.send(db1, from, false, "+"+reply+"\r\n")
}

func (s *system) fails(process int, x history.ProcessFailure) uint64 {
	return s.fact(history.Fact{Kind: history.ProcessFailed, Client: process, Guest: &history.Guest{Failure: &x}})
}

func (s *system) finding(evidence ...uint64) Finding {
	s.log.End, s.traffic.Hosts = &history.End{HostNames: map[int]string{}}, nil
	for i, name := range []string{"web2", "web1", "db1", "probe", "user1", "user2"} {
		s.log.End.HostNames[web2+i] = name
		s.traffic.Hosts = append(s.traffic.Hosts, capture.Host{Addr: addressOf(web2 + i).Addr(), Name: name, Process: web2 + i})
	}
	s.log.Traffic = pcapng.Encode(&s.traffic)
	f := ofCluster(&s.script, evidence...)
	f.Outcome.Tier, f.Outcome.Processes.Servers = "process", []string{"db", "web", "web"}
	return f
}

func race(key string) *system {
	s := &system{}
	s.redis(web2, "SET other 1", "OK")
	s.send(user1, web1, true, "POST /order-1 HTTP/1.1\r\n\r\n")
	s.send(user2, web2, true, "POST /order-2 HTTP/1.1\r\n\r\n")
	s.redis(web1, "GET "+key, "1")
	s.redis(web2, "GET "+key, "1")
	s.redis(web2, "DECR "+key, "0")
	s.redis(web1, "DECR "+key, "-1")
	s.send(web2, user2, false, "HTTP/1.1 204 Done\r\n\r\n")
	s.send(web1, user1, false, "HTTP/1.1 204 Done\r\n\r\n")
	return s
}

func TestATimelineHasTheRequestThatRaced(t *testing.T) {
	for process, who := range map[int]string{user1: "user1", 0: "probe"} { // by its last call, and by the id in its message
		s := race("stock")
		f := s.finding(s.fails(process, history.ProcessFailure{Kind: history.DeclaredFailure, Message: "order-1 oversold"}))
		require.Equal(t, []string{
			"user1 -> web1: POST /order-1 => 204 Done", "user2 -> web2: POST /order-2 => 204 Done",
			"web1 -> db1: GET stock => 1", "web2 -> db1: GET stock => 1", "web2 -> db1: DECR stock => 0", "web1 -> db1: DECR stock => -1",
			who + " declares a failure: order-1 oversold",
		}, sentencesOf(Story(f)))
	}
}

func TestATimelineHasTheWritesThatAReadSaw(t *testing.T) {
	s := race("stock")
	s.redis(user1, "GET stock", "-1")
	f := s.finding(s.fails(user1, history.ProcessFailure{}))
	require.Subset(t, sentencesOf(Story(f)), []string{"web1 -> db1: GET stock => 1", "web2 -> db1: GET stock => 1", "web1 -> db1: DECR stock => -1"})
}

func TestTrafficStaysText(t *testing.T) {
	s := race("<img>\x1b[2J")
	text, md := textAndMarkdown(t, s.finding(s.fails(user1, history.ProcessFailure{})))
	assert.Contains(t, text, "also touches <img>")
	assert.NotContains(t, text+md, "\x1b")
	assert.NotContains(t, md, "<img>")
}

func TestATimelineFollowsALostValue(t *testing.T) {
	s := &system{}
	add := s.log.Call(s.now, history.Op{Client: user1, Kind: history.Operation, Name: "add", Args: `"1056"`})
	s.send(user1, web1, true, "\x01\x20\x04\x00\x00")
	s.log.Disk = []history.DiskEvent{{At: s.now, Client: web1, Op: history.DiskSync, Path: "wal"}}
	s.send(web1, user1, false, "\x00")
	s.log.Return(add, s.now, history.OK, nil)
	s.redis(web2, "LPOP q", "1056").Arrived = clock.Never
	s.redis(web2, "LPOP q", "10567")
	text, _ := textAndMarkdown(t, s.finding(s.log.Ops[add].Call, s.fact(history.Fact{Kind: history.Settled})))
	assert.Regexp(t, `5 undecoded bytes .*contains 1056\s+on web1:\n.*sync wal, which never finishes\n.* reply`, text)
	assert.Contains(t, text, "LPOP q => 1056 [the reply is never delivered]")
	assert.Regexp(t, `(?s)user1 -> web1.*user1 gets the acknowledgment of add "1056"`, text)
	assert.NotContains(t, text, "10567")
}

func TestATimelineHasTheCallsThatExplainAValue(t *testing.T) {
	s := &system{}
	s.op(history.Op{Client: user2, Kind: edn.CompareAndSet, Name: "k1", Text: "1 -> 2", Status: history.OK})
	read := s.op(history.Op{Client: user1, Kind: edn.RegisterRead, Name: "k1", Text: "2", Status: history.OK})
	text, _ := textAndMarkdown(t, s.finding(read))
	assert.Contains(t, text, "1 -> 2")

	s = &system{}
	enqueue := s.op(history.Op{Client: user1, Kind: history.Operation, Name: "enqueue", Args: `"1"`, Status: history.OK})
	s.op(history.Op{Client: user2, Kind: history.Operation, Name: "dequeue", Status: history.Unknown})
	f := s.finding(enqueue, s.fact(history.Fact{Kind: history.Settled}))
	f.Finding.Checker = "workload"
	text, _ = textAndMarkdown(t, f)
	assert.Contains(t, text, "user2 gets no result from dequeue")
}

func TestATimelineFollowsAnEncodedValue(t *testing.T) {
	const queue = "queue-of-all-tenants-in-2026"
	s := &system{}
	s.redis(user2, "RPUSH "+queue+" W1siMTA1NSJdXQ", "1")
	add := s.log.Call(s.now, history.Op{Client: user1, Kind: history.Operation, Name: "add", Args: `"1056"`})
	s.redis(user1, "RPUSH "+queue+" W1siMTA1NiJdXQ", "2")
	s.log.Return(add, s.now, history.OK, nil)
	s.redis(web1, "LPOP "+queue, "W1siMTA1NSJdXQ")
	s.redis(web2, "LPOP "+queue, "W1siMTA1NiJdXQ").Arrived = clock.Never
	text, _ := textAndMarkdown(t, s.finding(s.log.Ops[add].Call, s.fact(history.Fact{Kind: history.Settled})))
	assert.Contains(t, text, "=> W1siMTA1NiJdXQ [the reply is never delivered]")
	assert.NotContains(t, text, "W1siMTA1NSJdXQ")
}

func TestFaultsNameTheirHostsAndDoNotCrowdOutTheCause(t *testing.T) {
	s := race("stock")
	for range 40 {
		s.now++
		s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "kill", Who: history.Target{Kind: "servers"}}, Hosts: &history.Hosts{Servers: []int{2, 3}}})
	}
	s.traffic.Omitted = 7
	f := s.finding(s.fails(user1, history.ProcessFailure{}))
	require.Len(t, Story(f), maxProcessSteps)
	assert.Subset(t, sentencesOf(Story(f)), []string{"fault begins: each of web1 and web2 is killed (kill)", "web2 -> db1: GET stock => 1"})
	assert.Contains(t, f.Conditions()[1], "(7 packets omitted)")
}

func TestAnOutageNamesWhatPrecededIt(t *testing.T) {
	s := &system{}
	s.at(2000)
	outage := func() string {
		s.now += 1e9
		f := s.finding(s.fact(history.Fact{Kind: history.RecoveryOverdue}))
		f.Finding.Rule = outageRule
		text, _ := textAndMarkdown(t, f)
		return text
	}
	s.send(web1, db1, true, "").Kind = capture.SYN
	s.fact(history.Fact{Kind: history.Stopped, Server: 1, Cause: history.Killed})
	s.fact(history.Fact{Kind: history.Started, Server: 1})
	s.prints(web2, "/app/pool.js:45", "throw e", "^", "Error: gone", "    at f (/app/pool.js:45:1)", "Node.js v20.1.0")
	s.fails(web2, history.ProcessFailure{Kind: history.Crashed, Exit: "exit code 1"})
	assert.Regexp(t, `(?s)^web2 crashed \(exit code 1\), and.*web2 logs: Error: gone.*web1 has not dialed db1`, outage())

	s.fails(db1, history.ProcessFailure{Kind: history.Crashed})
	assert.NotContains(t, outage(), "runs again")

	s.fact(history.Fact{Kind: history.Started, Server: 1})
	s.fact(history.Fact{Kind: history.Started, Server: 3})
	s.send(web1, db1, true, "").Kind = capture.SYN
	assert.NotRegexp(t, "web2 crashed|has not dialed", outage())
}
