package reports

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/opname"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

func (s *programScript) watch(from recorded.StackID, request, path string) {
	s.do(from, request, path)
	s.log.Ops[len(s.log.Ops)-1].Watches = true
}

func (s *programScript) cut() {
	f := &history.Fault{Kind: "cut"}
	s.fact(history.Fact{Kind: history.FaultOn, Fault: f, Hosts: &history.Hosts{Clients: []int{clientA}}})
	s.fact(history.Fact{Kind: history.FaultOff, Fault: f})
}

// Each program runs with its mistake and without, and then stalls for a reason that leaves no trace.
func TestAMistakeLeavesALeadAndItsFixNone(t *testing.T) {
	for name, c := range map[string]struct {
		run  func(s *programScript, fixed bool)
		lead string
	}{
		"a task dies": {func(s *programScript, fixed bool) {
			if !fixed {
				s.notes.TaskErrors = []recorded.TaskError{{Client: clientA, Exception: "Oops", Stack: s.stack("flush", 11)}}
			}
		}, `first at app.go:11 flush.*\n.*an exception ended its task: Oops\n`},
		"an error ends a loop": {func(s *programScript, fixed bool) {
			s.send(s.stack("renew", 11), recorded.Part{Name: "getData", Path: "/lease"})(history.Unknown)
			if fixed {
				s.do(s.stack("renew", 11), "getData", "/lease")
			}
		}, `first at app.go:11 renew.*\n.*no request since its failed getData /lease`},
		"a watch is not renewed": {func(s *programScript, fixed bool) {
			s.watch(s.stack("follow", 11), "getChildren", "/jobs")
			s.do(s.stack("submit", 21), "create", "/jobs/a")
			if fixed {
				s.watch(s.stack("follow", 11), "getChildren", "/jobs")
			}
		}, `first at app.go:11 follow.*\n.*/jobs/a was created at .* It has not read that again`},
		"a candidate resigns for good": {func(s *programScript, fixed bool) {
			s.send(s.stack("join", 11), recorded.Part{Name: "create", Path: "/election/n1", Ephemeral: true})(history.OK)
			s.cut()
			s.do(s.stack("resign", 21), "delete", "/election/n1")
			if fixed {
				s.send(s.stack("join", 11), recorded.Part{Name: "create", Path: "/election/n2", Ephemeral: true})(history.OK)
			}
		}, `first at app.go:21 resign.*\n.*deleted its ephemeral node /election/n1`},
		"a polling loop ends": {func(s *programScript, fixed bool) {
			beat := s.stack("beat", 11)
			for range 3 {
				s.do(beat, "setData", "/pulse")
			}
			s.cut()
			if fixed {
				s.at(19000)
				s.do(beat, "setData", "/pulse")
			}
		}, `first at app.go:11 beat.*\n.*shortly before or during a fault`},
		"a retry cannot succeed": {func(s *programScript, fixed bool) {
			s.at(19000)
			count := s.stack("count", 11)
			for range 5 {
				s.send(count, recorded.Part{Name: "setData", Path: "/count"})(history.Fail)
				s.log.Ops[len(s.log.Ops)-1].Code = wire.BadVersion
			}
			if fixed {
				s.do(count, "setData", "/count")
			}
		}, `first at app.go:11 count.*\n.*fails, like the attempts before it`},
		"a restarted client does not retry its first connection": {func(s *programScript, fixed bool) {
			s.cut()
			s.fact(history.Fact{Kind: history.ClientStopped, Client: clientA})
			if fixed {
				s.do(s.stack("join", 11), "create", "/members/a")
			}
			s.fact(history.Fact{Kind: history.Returned, Client: clientA})
		}, `first at why client A ended at .*, before it had connected(?s:.*)client A returns`},
		"a thread is blocked": {func(s *programScript, fixed bool) {
			s.sleep(s.stack("publish", 11), map[bool]string{false: "chan send", true: "time.Sleep"}[fixed], clock.Never)
		}, `first at app.go:11 publish.*\n.*has waited in chan send`},
	} {
		t.Run(name, func(t *testing.T) {
			screenOf := func(fixed bool) string {
				s := connectedProgram()
				last := s.do(s.stack("update", 81), "setData", "/state")
				c.run(s, fixed)
				text, _ := s.brief(t, []uint64{last, s.givesUp()})
				return text
			}
			assert.Regexp(t, c.lead, screenOf(false))
			assert.NotRegexp(t, c.lead, screenOf(true))
		})
	}
}

func TestAConditionLeadsToTheItemThatOthersHavePassed(t *testing.T) {
	s := connectedProgram()
	submit, take, finish := s.stack("submit", 11), s.stack("take", 21), s.stack("finish", 22)
	var last uint64
	for _, job := range []string{"a1", "a2", "a3"} {
		s.do(submit, "create", "/open/"+job)
		s.do(take, "getData", "/open/"+job)
		if job != "a2" {
			last = s.do(finish, "create", "/done/"+job)
		}
	}
	text, line := s.brief(t, []uint64{last, s.givesUp()})
	assert.Equal(t, 21, line)
	assert.Regexp(t, `first at app.go:21 take.*\n.*not moved since /open/a2 was created.*getData /open/a2`, text)
	assert.Regexp(t, `Then at app.go:22 finish`, text)
}

func TestALostWatchShowsTheEndOfItsOwnSessionAmongLaterEvents(t *testing.T) {
	s := connectedProgram()
	s.watch(s.stack("follow", 11), "getData", "/config")
	s.expire()
	var last uint64
	for range 6 {
		s.send(s.stack("edit", 21), recorded.Part{Name: "setData", Path: "/config"})(history.Unknown)
		s.expire()
		last = s.do(s.stack("edit", 21), "setData", "/config")
	}
	text, _ := s.brief(t, []uint64{last, s.givesUp()})
	assert.Contains(t, text, "session 0x1000001, and its watch on /config is lost")
}

func TestATimelineSaysThatThePlanHasMoreFaults(t *testing.T) {
	f, _ := lostJob()
	f.Finding.Rule, f.ShrunkFrom.Faults, f.ShrunkTo.Faults = "within", 40, 37
	assert.Contains(t, screen(t, f), "Its plan has 37 faults.")
}

func TestARealProcessExitsAndDoesNotReturn(t *testing.T) {
	s := &script{}
	end := s.fact(history.Fact{Kind: history.Returned, Client: clientA})
	f := s.ofProcesses()
	f.Finding.Evidence = []uint64{end}
	assert.Contains(t, screen(t, f), "client A exits")
}

func TestALostValueShowsThePowerLossAmongLaterFaults(t *testing.T) {
	s := &system{}
	s.at(2000)
	written := s.op(history.Op{Client: user1, Kind: history.Operation, Name: "add", Status: history.OK})
	for _, kind := range []string{"powerloss", "cut", "cut", "cut", "cut", "cut", "cut", "cut", "cut", "cut", "cut", "cut", "cut"} {
		s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: kind}, Hosts: &history.Hosts{Servers: []int{1}}})
	}
	f := s.finding(written, s.op(history.Op{Client: user1, Kind: history.Operation, Name: "read", Status: history.OK}))
	assert.NotContains(t, screen(t, f), "loses power")
	f.Finding.Checker = opname.Checker
	assert.Contains(t, screen(t, f), "loses power")
}

func TestTheDefectOfALibraryFollowsTheHeading(t *testing.T) {
	f, _ := lostJob()
	assert.NotContains(t, screen(t, f), "known defect")
	f.Finding.Defect = "kazoo/double-create"
	assert.Regexp(t, `^.*\n.*a known defect of kazoo`, screen(t, f))
}

func TestABrokenInvariantShowsTheClaimThatItsWriterHasLost(t *testing.T) {
	s := connectedProgram()
	s.send(s.stack("claim", 11), recorded.Part{Name: "create", Path: "/owner", Ephemeral: true})(history.OK)
	s.expire("/owner")
	var last uint64
	for _, path := range []string{"/a", "/b", "/c", "/d", "/e", "/state"} {
		last = s.do(s.stack("update", 81), "setData", path)
	}
	text, _ := s.brief(t, []uint64{last}, recorded.NodeRead{Path: "/owner"}, recorded.NodeRead{Path: "/state"})
	assert.Contains(t, text, "sends create /owner")
}
