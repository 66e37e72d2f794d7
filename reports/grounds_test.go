package reports

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
)

// needed returns the requests that the story of a finding cannot do without.
func (s *programScript) needed(evidence ...uint64) (all []string) {
	s.log.Annotations = &s.notes
	f := s.ofProcesses()
	f.Finding.Evidence = evidence
	for _, step := range tell(f).cause.Steps {
		if step.Needed && step.Op != nil {
			all = append(all, step.Op.Name+" "+string(step.Op.Path))
		}
	}
	return all
}

func TestADeclarationNeedsTheRequestJustBeforeIt(t *testing.T) {
	for after, want := range map[int][]string{10: {"getData /shard"}, 5000: nil} {
		s := connectedProgram()
		s.do(s.stack("resume", 11), "getData", "/shard")
		s.at(after)
		assert.Equal(t, want, s.needed(s.fact(history.Fact{Kind: history.DeclaredLeader, Client: clientA, Path: "/shard", Guest: &history.Guest{}})))
	}
}

func TestACrashNeedsWhatOthersWroteSinceTheFault(t *testing.T) {
	s := connectedProgram()
	s.do(s.stack("publish", 11), "setData", "/old")
	s.strikes("reset", clientA)
	s.do(s.stack("publish", 12), "setData", "/new")
	for _, path := range []string{"/old", "/new"} {
		s.do(s.stack("load", 21), "getData", path)
		s.log.Ops[len(s.log.Ops)-1].Client = clientB
	}
	crash := s.fact(history.Fact{Kind: history.ProcessFailed, Client: clientB, Guest: &history.Guest{Failure: &history.ProcessFailure{Kind: history.Crashed}}})
	assert.ElementsMatch(t, []string{"setData /new", "getData /new"}, s.needed(crash))
}

func TestAProcessThatComesBackShowsItsFirstWrite(t *testing.T) {
	s := connectedProgram()
	s.fact(history.Fact{Kind: history.Dialed, Client: clientA, Guest: &history.Guest{}})
	s.strikes("expire", clientA)
	s.expire()
	s.op(history.Op{Client: clientA, Kind: history.Wire, Name: history.Handshake, Status: history.OK, Session: sessionA + s.expiries})
	s.do(s.stack("stage", 11), "getData", "/folder")
	s.do(s.stack("activate", 12), "setData", "/current")
	s.do(s.stack("report", 13), "setData", "/load")
	s.at(5000)
	crash := s.fact(history.Fact{Kind: history.ProcessFailed, Client: clientB, Guest: &history.Guest{Failure: &history.ProcessFailure{Kind: history.Crashed}}})
	assert.ElementsMatch(t, []string{"getData /folder", "setData /current"}, s.needed(crash))
}

func TestARaceIsALeadOnlyIfItIsAboutTheSubject(t *testing.T) {
	for rival, isLead := range map[string]bool{"/jobs/job-7": true, "/jobs/job-8": false} {
		s := connectedProgram()
		s.do(s.stack("put", 11), "create", "/jobs/job-7")
		due := s.fact(history.Fact{Kind: factkind.DeclaredEnqueued, Client: clientA, Path: "jobs", Guest: &history.Guest{Data: "job-7"}})
		reply := s.send(s.stack("list", 21), recorded.Part{Name: "getChildren", Path: "/jobs"})
		race := &recorded.Race{
			Held:  recorded.Request{Client: clientA, Op: "getChildren", Path: "/jobs", Position: s.log.Ops[len(s.log.Ops)-1].Call},
			Rival: recorded.Request{Client: clientB, Op: "delete", Path: rival},
		}
		s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: "hold"}, Hosts: &history.Hosts{Clients: []int{clientA}, Race: race}})
		reply(history.OK)
		s.at(9000)
		text, _ := s.brief(t, []uint64{due, s.givesUp()})
		assert.Equal(t, isLead, strings.Contains(text, reasons[cause.Raced][:20]), text)
		assert.Equal(t, !isLead, strings.Contains(text, "client A's getChildren /jobs is delayed"), text)
	}
}

func TestAnAcquisitionHasAStartOnlyIfItWasDeclared(t *testing.T) {
	for _, declared := range []bool{true, false} {
		s := connectedProgram()
		s.fact(history.Fact{Kind: history.Dialed, Client: clientA, Guest: &history.Guest{}})
		if declared {
			s.fact(history.Fact{Kind: history.AcquireBegan, Client: clientA, Path: "/lock"})
		}
		h := s.log.Call(s.now, acquire(clientA, sessionA, 0))
		s.at(3000)
		s.log.Return(h, s.now, history.OK, nil)
		text, _ := s.brief(t, []uint64{s.log.Ops[h].Call})
		assert.Equal(t, declared, strings.Contains(text, "called at"), text)
	}
}

func TestALongHeadlineEndsAfterAWord(t *testing.T) {
	words := strings.Repeat("because ", 20)
	assert.Equal(t, "client crashed: java.lang.Error", shortHeadline("client crashed: java.lang.Error: "+words))
	assert.Equal(t, words[:80]+"...", shortHeadline(words))
	assert.Equal(t, "client crashed: Error: no file", shortHeadline("client crashed: Error: no file"))
}
