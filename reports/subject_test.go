package reports

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// adds records an acknowledged write of a value, during which something happens, and returns its position.
func (s *system) adds(value string, during func()) uint64 {
	h := s.log.Call(s.now, history.Op{Client: user1, Kind: history.Operation, Name: "add", Args: history.JSON(`"` + value + `"`)})
	s.send(user1, web1, true, "PUT /"+value+" HTTP/1.1\r\n\r\n")
	during()
	s.send(web1, user1, false, "HTTP/1.1 204 Done\r\n\r\n")
	s.log.Return(h, s.now, history.OK, nil)
	return s.log.Ops[h].Call
}

// loses returns the finding that the final read lacks some values.
func (s *system) loses(writes ...uint64) Finding {
	s.at(60000)
	read := s.op(history.Op{Kind: history.Operation, Name: opname.FinalRead, Status: history.OK})
	f := s.finding(append(writes, read)...)
	f.Finding.Checker = "workload"
	return f
}

func TestALostJobIsFollowedThroughTheStoreAndTheLog(t *testing.T) {
	s := &system{}
	var lost []uint64
	for job := 1001; job < 1020; job++ {
		lost = append(lost, s.adds(fmt.Sprint(job), func() { s.redis(web1, fmt.Sprint("RPUSH jobs ", job), "1") }))
	}
	s.at(3000)
	s.redis(web2, "LPOP jobs", "1001")
	s.prints(web2, "INFO starting 1001", "INFO starting 10010")
	s.at(3001)
	s.log.Annotations = &recorded.Annotations{Sleeps: []recorded.Sleep{{Client: web2, In: "Lock.acquire", From: s.now, Until: clock.Never}}}
	text := screen(t, s.loses(lost...))
	assert.Regexp(t, `(?s)RPUSH jobs 1001.*LPOP jobs => 1001.*starting 1001\b.*web2 sleeps from here on, in Lock.acquire`, text)
	assert.NotContains(t, text, "1019", "the other jobs went the same way")
}

func TestALostValueShowsTheWriteThatReplacedIt(t *testing.T) {
	for command, removes := range map[string]bool{"SET": true, "APPEND": false} {
		s := &system{}
		s.redis(web2, "GET all", "none")
		lost := s.adds("1001", func() { s.redis(web1, command+" all 1001", "OK") })
		s.redis(web2, command+" all 1002", "OK")
		text := screen(t, s.loses(lost))
		assert.Equal(t, removes, strings.Contains(text, "may remove 1001"), text)
		assert.Equal(t, removes, strings.Contains(text, "GET all => none"), text)
	}
}

func TestAScreenHasEachOfAFewFaults(t *testing.T) {
	for faults, shown := range map[int]int{fewFaults: fewFaults, 30: briefFaults} {
		s := connectedProgram()
		for range faults {
			s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "reset"}, Hosts: &history.Hosts{Clients: []int{clientB}}})
		}
		s.prints(clientA, "WARN "+strings.Repeat("word ", briefWords))
		text, _ := s.brief(t, s.stall())
		assert.GreaterOrEqual(t, strings.Count(text, "fault begins"), shown, text)
		assert.LessOrEqual(t, strings.Count(text, "fault begins"), fewFaults, text)
	}
}

func TestAViewThatAnOlderReadReplacedLeadsToThatRead(t *testing.T) {
	screenOf := func(sawNewer bool) string {
		s := connectedProgram()
		read := func(from recorded.StackID, data string) {
			s.send(from, recorded.Part{Name: "getData", Path: "/config", Data: data})(history.OK)
		}
		sees := func(data string) uint64 {
			return s.fact(history.Fact{Kind: history.DeclaredData, Client: clientA, Path: "/config", Guest: &history.Guest{Data: data}})
		}
		read(s.stack("subscribe", 11), "old")
		change := s.send(s.stack("edit", 21), recorded.Part{Name: "setData", Path: "/config", Data: "new"})(history.OK)
		if sawNewer {
			read(s.stack("changed", 31), "new")
			sees("new")
		}
		text, _ := s.brief(t, []uint64{change, sees("old"), s.givesUp()})
		return text
	}
	assert.Regexp(t, `(?s)Look first at app.go:11 subscribe.*replaced a newer view.*sees /config as "new".*sees /config as "old"`, screenOf(true))
	assert.NotContains(t, screenOf(false), "replaced a newer view")
}

func TestAMereWaitIsAStepAndNoLead(t *testing.T) {
	s := connectedProgram()
	text, _ := s.brief(t, s.stall())
	assert.Contains(t, text, "sleeps from here on")
	assert.NotContains(t, text, "Its thread has waited")
}

func TestAClientWithoutAConnectionIsNamedFirst(t *testing.T) {
	for _, c := range []struct {
		dial *history.Guest
		want string
	}{
		{nil, "client A never opened a connection."},
		{&history.Guest{Address: "zk:2181", Error: "refused"}, "client A never opened a connection: its last attempt, to zk:2181, failed (refused)."},
		{&history.Guest{Address: "zk:2181"}, "1."},
	} {
		s := &script{}
		s.op(history.Op{Kind: history.Wire, Name: history.Handshake, Status: history.OK, Session: sessionA}) // of the probe
		if c.dial != nil {
			s.fact(history.Fact{Kind: history.Dialed, Client: clientA, Guest: c.dial})
		}
		second := strings.TrimSpace(strings.Split(screen(t, s.ofProcesses()), "\n")[1])
		assert.True(t, strings.HasPrefix(second, c.want), second)
	}
}

func TestAnExceptionThatWasPassedOnIsNamedAfterItsOrigin(t *testing.T) {
	const origin = "first raised in shop.Cart.total (Cart.java:7) as java.lang.NullPointerException"
	for _, c := range []struct{ trace, want string }{
		{"java.util.concurrent.ExecutionException: x\n\tat shop.Main.main(Main.java:3)\nCaused by: java.lang.NullPointerException\n" +
			"\tat java.base/java.util.Objects.requireNonNull(Objects.java:1)\n\tat shop.Cart.total(Cart.java:7)\n\t... 3 more", origin},
		{"Traceback (most recent call last):\n  File \"/app/a.py\", line 2, in run\n  File \"/app/a.py\", line 9, in total\nKeyError: 'x'\n\n" +
			"The above exception was the direct cause of the following exception:\n\nTraceback (most recent call last):\n" +
			"  File \"/app/a.py\", line 4, in run\nRuntimeError: failed", "first raised in total (a.py:9) as KeyError: 'x'"},
		{"java.lang.NullPointerException\n\tat shop.Cart.total(Cart.java:7)", ""},
	} {
		s := &system{}
		s.prints(user1, strings.Split(c.trace, "\n")...)
		f := s.finding(s.fails(user1, history.ProcessFailure{Kind: history.Crashed, Exception: "Exception"}))
		f.Finding.Rule = "process-crash"
		_, named, _ := strings.Cut(f.Heading(), "; ")
		assert.Equal(t, c.want, named)
	}
}

func TestLongNamesKeepThePlaceWhereTheyDiffer(t *testing.T) {
	s := connectedProgram()
	path := func(host string) string { return "/p/" + strings.Repeat("a", 130) + host + strings.Repeat("z", 100) }
	s.do(s.stack("join", 11), "create", path("host1"))
	s.do(s.stack("join", 11), "create", path("host2"))
	assert.Equal(t, "/p/aaaaaaaa...aaaahost1zzzzzzz...zzzzzzzz /p/aaaaaaaa...aaaahost2zzzzzzz...zzzzzzzz /p/short",
		shortNames(&s.log).Replace(name(path("host1"))+" "+name(path("host2"))+" /p/short"))
}
