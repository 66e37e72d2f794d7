package reports

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func (s *script) due(client int, id string) uint64 {
	statement := &recorded.Statement{Name: "done", ID: id, Limit: time.Second}
	return s.fact(history.Fact{Kind: factkind.DeclaredWithin, Client: client, Guest: &history.Guest{Statement: statement}})
}

func (s *script) givesUp() uint64 {
	s.at(20000)
	return s.fact(history.Fact{Kind: factkind.PropertiesAwaited, Guest: &history.Guest{}})
}

func screen(t *testing.T, f Finding) string {
	var b strings.Builder
	require.NoError(t, Brief(&b, f))
	return b.String()
}

// lostJob returns the finding that a worker never got the job that it had popped, and the position of the fault.
func lostJob() (Finding, uint64) {
	s := &system{}
	s.at(2000)
	s.redis(user1, "RPUSH jobs job-7", "1")
	due := s.due(user1, "job-7")
	fault := s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "cut"}, Hosts: &history.Hosts{Clients: []int{user2}}})
	s.redis(user2, "LPOP jobs", "job-7").Arrived = clock.Never
	s.prints(user2, "WARN the pop has timed out")
	s.at(3000)
	s.prints(web1, "INFO job-7 is old", "INFO job-70 is new")
	s.redis(user1, "RPUSH jobs job-8", "1")
	return s.finding(due, s.givesUp()), fault
}

func TestADeadlineFollowsItsIdThroughRepliesAndLogLines(t *testing.T) {
	f, _ := lostJob()
	text := screen(t, f)
	for _, step := range []string{"RPUSH jobs job-7", "LPOP jobs => job-7", "the pop has timed out", "job-7 is old"} {
		assert.Contains(t, text, step)
	}
	assert.NotContains(t, text, "job-70")
	assert.NotContains(t, text, "job-8", "the producer has done its part")
}

func TestALostReplyIsTheCauseOnlyIfThePlanNeedsItsFault(t *testing.T) {
	f, fault := lostJob()
	require.Equal(t, fault, f.SuspectFault())
	assert.NotContains(t, screen(t, f), causeMark)
	f.Finding.NeededFault = fault
	assert.Regexp(t, `LPOP jobs => job-7.*<- the cause`, screen(t, f))
}

func TestALostReplyThatACheckerNamesIsShownWithoutAMark(t *testing.T) {
	s := &script{}
	s.at(2000)
	lost := s.op(history.Op{Client: clientB, Kind: history.Wire, Name: "delete", Path: "/job", Status: history.Unknown})
	f := s.ofProcesses()
	f.Finding.Cause = lost
	assert.Contains(t, screen(t, f), "delete /job")
	assert.NotContains(t, screen(t, f), causeMark)
}

// inLoop returns a stack of a goroutine whose event loop calls several functions from line 300, and waits at line 301.
func (s *programScript) inLoop(goroutine int, calls ...recorded.Line) recorded.StackID {
	loop := appLine("loop", 300)
	if len(calls) == 0 {
		loop.Number++
	}
	s.notes.Stacks = append(s.notes.Stacks, append(calls, loop, appLine("Run", goroutine)))
	return recorded.StackID(len(s.notes.Stacks))
}

func TestAStallLeadsToTheLostRequestAndNotToAnIdleLoop(t *testing.T) {
	s := connectedProgram()
	s.do(s.inLoop(1, appLine("setUp", 5)), "getData", "/other")
	claim := s.inLoop(1, appLine("Store.create", 90), appLine("claim", 11), appLine("work", 21))
	s.send(claim, recorded.Part{Name: "create", Path: "/leader", Ephemeral: true})(history.Unknown)
	s.sleep(s.inLoop(1), "select", clock.Never)
	text, line := s.brief(t, s.stall())
	assert.Contains(t, text, "\n  Look first at app.go:11 claim < app.go:21 work < app.go:300 loop, in client A.\n")
	assert.Equal(t, 11, line)
}

func TestAStallShowsTheSessionThatTookTheLastWatch(t *testing.T) {
	for _, watchesAgain := range []bool{false, true} {
		s := connectedProgram()
		watch := func() {
			s.do(s.stack("follow", 11), "getData", "/config")
			s.log.Ops[len(s.log.Ops)-1].Watches = true
		}
		watch()
		s.report(history.Fact{Kind: history.SessionClosing})
		s.report(history.Fact{Kind: history.SessionClosed})
		s.expiries++
		changed := s.do(s.stack("edit", 21), "setData", "/config")
		if watchesAgain {
			watch()
		}
		text, line := s.brief(t, []uint64{changed, s.givesUp()})
		assert.Equal(t, !watchesAgain, strings.Contains(text, "close client A's session 0x1000001, and its watch on /config is lost"), text)
		assert.Equal(t, !watchesAgain, strings.Contains(text, "Look first at app.go:11 follow"), text)
		assert.True(t, watchesAgain || line == 11, text)
	}
}

func TestAProgramsOwnLinesComeBeforeThoseOfItsLibrary(t *testing.T) {
	s := &script{}
	s.at(3000)
	s.prints(clientA, "WARN shop.Worker - the poll has ended: org.apache.zookeeper.KeeperException$NoNodeException")
	for _, word := range strings.Fields("a b c d e f g h i j k l m n") {
		s.prints(clientA, "ERROR org.apache.curator.framework.imps.CuratorFrameworkImpl - operation "+word+" gave up")
	}
	assert.Contains(t, screen(t, s.ofProcesses()), "the poll has ended")
}

func TestACrashShowsWhatLedToItAmongRoutineLines(t *testing.T) {
	s, usual := &system{}, &script{}
	s.at(3000)
	s.prints(db1, "INFO compacting the store")
	s.fact(history.Fact{Kind: history.Stopped, Server: 1, Client: db1, Cause: history.PowerLost})
	s.at(5000)
	s.prints(web1, "INFO asking db1 to register again", "INFO serving")
	s.at(7000)
	f := s.finding(s.fails(db1, history.ProcessFailure{Kind: history.Crashed, Exit: "exit code 1"}))
	f.OnlyWithFaults = OnlyWithFaults(&s.log, &usual.log)
	text := screen(t, f)
	assert.Contains(t, text, "compacting the store")
	assert.Contains(t, text, "asking db1 to register again")
}

func TestARequestThatWasRepeatedWithSuccessIsNotToBlame(t *testing.T) {
	s := connectedProgram()
	s.do(s.stack("consume", 11), "getData", "/jobs/job-7")
	s.sleep(s.stack("consume", 12), "select", clock.Never)
	lost := s.log.Call(s.now, history.Op{Client: clientA, Kind: history.Wire, Name: "create", Path: "/jobs/job-7", Session: sessionA, Xid: 99})
	s.notes.Requests = append(s.notes.Requests, recorded.RequestDetail{Call: s.log.Ops[lost].Call, Parts: []recorded.Part{{Name: "create", Path: "/jobs/job-7"}}})
	s.log.Return(lost, s.now, history.Unknown, nil)
	s.zxid++
	s.do(s.stack("produce", 21), "create", "/jobs/job-7")
	evidence := []uint64{s.due(clientA, "job-7"), s.givesUp()}
	text, line := s.brief(t, evidence)
	assert.Zero(t, line, text)
	assert.Equal(t, 12, s.broken(evidence).NearestCall()[0].Number, text)
}
