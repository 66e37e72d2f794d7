package judge

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// story is a run of two real processes, which are cut off from 5 s to 65 s. The first has written /a before, and the second /b.
type story struct {
	log history.Log
	now clock.Instant
}

var cut = &history.Fault{Kind: "cut", For: clock.Span(time.Minute)}

func newStory() *story {
	s := &story{log: history.Log{End: &history.End{}}}
	s.sends(1, history.Handshake, "", history.OK).sends(1, "create", "/a", history.OK)
	s.sends(2, history.Handshake, "", history.OK).sends(2, "create", "/b", history.OK)
	s.at(5).fact(history.Fact{Kind: history.FaultOn, Fault: cut, Hosts: &history.Hosts{Clients: []int{1, 2}}})
	return s.at(6)
}

func (s *story) at(second int) *story {
	s.now = clock.Instant(time.Duration(second) * time.Second)
	return s
}

func (s *story) fact(f history.Fact) uint64 {
	f.At = s.now
	s.log.Fact(f)
	return s.log.Facts[len(s.log.Facts)-1].Seq
}

func (s *story) sends(client int, name string, path wire.Path, status history.Status) *story {
	s.now++
	s.log.Return(s.log.Call(s.now, history.Op{Client: client, Kind: history.Wire, Name: name, Path: path}), s.now, status, nil)
	return s
}

func (s *story) loses() *story { return s.sends(1, "setData", "/a", history.Unknown).at(40) }

func (s *story) reconnects(client int) *story {
	s.at(65).fact(history.Fact{Kind: history.FaultOff, Fault: cut})
	return s.at(66).sends(client, history.Handshake, "", history.OK)
}

func (s *story) works() *story { return s.reconnects(1).sends(1, "setData", "/a", history.OK).at(67) }

// crashes ends the first process. Message is the line of its own exception, among those that it prints.
func (s *story) crashes(message string, lines ...string) outcome.Finding {
	for _, line := range lines {
		s.log.Call(s.now, history.Op{Client: 1, Kind: history.Note, Name: line})
	}
	crash := &history.ProcessFailure{Kind: history.Crashed, Exception: frames.ParseError(message).Type, Message: message, Error: message}
	seq := s.fact(history.Fact{Kind: history.ProcessFailed, Client: 1, Guest: &history.Guest{Failure: crash}})
	s.exits()
	return outcome.Finding{Checker: runchecks.ProcessChecker, Rule: string(history.Crashed), Message: message, Evidence: []uint64{seq}}
}

func (s *story) exits() *story {
	s.fact(history.Fact{Kind: history.Returned, Client: 1})
	return s
}

// stalls has the second process read a node after the outage, and state a false condition.
func (s *story) stalls(reads wire.Path) outcome.Finding {
	s.reconnects(2).sends(2, "getData", reads, history.OK)
	seq := s.fact(history.Fact{Kind: factkind.DeclaredEventually, Client: 2, Guest: &history.Guest{Statement: &recorded.Statement{Name: "done"}}})
	return outcome.Finding{Rule: "eventually", Signature: "eventually: done", Evidence: []uint64{seq}}
}

func (s *story) judged(findings ...outcome.Finding) *outcome.Outcome {
	out := &outcome.Outcome{Checks: []outcome.Check{{Verdict: outcome.Fail, Findings: append([]outcome.Finding{}, findings...)}}}
	s.log.End.At = s.now
	Decide(&s.log, out, Run{Faults: []Fault{{Fault: held.FaultsOf(&s.log)[0]}}})
	return out
}

// verdict is that on the last of some findings.
func (s *story) verdict(findings ...outcome.Finding) string {
	for _, w := range s.judged(findings...).Warnings {
		if w.Rule == findings[len(findings)-1].Rule && strings.Contains(w.Message, "may be a bug") {
			return "unclear"
		} else if w.Rule == findings[len(findings)-1].Rule {
			return "gave up"
		}
	}
	return "finding"
}

const (
	loss    = "kazoo.exceptions.ConnectionLoss"
	handled = "During handling of the above exception, another exception occurred:"
	lost    = "AssertionError: 15 events are lost"
)

func TestAFailureIsExcusedOnlyByItsOwnError(t *testing.T) {
	for name, c := range map[string]struct {
		worked  bool
		message string
		lines   []string
		want    string
	}{
		"the error itself":                {message: loss, want: "gave up"},
		"the error, after a clean-up":     {worked: true, message: loss, want: "gave up"},
		"a wrapped error":                 {worked: true, message: "RuntimeError: no", lines: []string{loss, handled, "RuntimeError: no"}, want: "gave up"},
		"an exit code after logging it":   {lines: []string{"failed: ConnectionLoss()"}, want: "gave up"},
		"an assertion in the outage":      {message: lost, want: "unclear"},
		"an assertion in its handler":     {message: lost, lines: []string{loss, handled, lost}, want: "unclear"},
		"a mistake in its handler":        {message: "NameError: x", lines: []string{loss, handled, "NameError: x"}, want: "finding"},
		"an assertion after catching it":  {worked: true, message: lost, lines: []string{loss, lost}, want: "finding"},
		"an exit code after carrying on":  {worked: true, message: "15 events are lost", lines: []string{"failed: ConnectionLoss()"}, want: "finding"},
		"a timeout just after the outage": {worked: true, message: "kazoo.exceptions.LockTimeout: no", want: "unclear"},
	} {
		s := newStory().loses()
		if c.worked {
			s.works()
		}
		require.Equal(t, c.want, s.verdict(s.crashes(c.message, c.lines...)), name)
	}
}

func TestCrashesWithOneSignatureShareAWarningOnlyIfTheirErrorsAreAlike(t *testing.T) {
	const signature = "process-crash: exit code 1"
	var all outcome.Outcome
	for _, message := range []string{loss + ": /a", loss + ": /b", lost, "AssertionError: 16 events are lost", "AssertionError: the total is wrong"} {
		s := newStory().loses()
		crash := s.crashes(message)
		crash.Signature = signature
		all.Warn(s.judged(crash).Warnings...)
	}
	var subjects []string
	for _, w := range all.Warnings {
		subjects = append(subjects, w.Subject)
	}
	require.Equal(t, []string{signature, signature + "; AssertionError: # events are lost", signature + "; AssertionError: the total is wrong"}, subjects)
}

func TestOnlyWhatWaitedForAQuitterIsExcused(t *testing.T) {
	for reads, want := range map[wire.Path]string{"/a": "gave up", "/b": "finding"} {
		s := newStory().loses()
		require.Equal(t, want, s.verdict(s.crashes(loss), s.stalls(reads)), reads)
	}
}

func TestAnExitExcusesNothingUnlessACallHasFailed(t *testing.T) {
	s := newStory().loses().exits()
	require.Equal(t, "gave up", s.verdict(s.stalls("/a")))
	s = newStory().at(15).exits()
	require.Equal(t, "finding", s.verdict(s.stalls("/a")))
}

func TestALastUpdateThatWaitedForTheReconnectExcusesOnlyItsOwnHabits(t *testing.T) {
	habit := func(s *story) string {
		exit := s.log.Facts[len(s.log.Facts)-1].Seq
		return s.verdict(outcome.Finding{Rule: habits.Rule, Evidence: []uint64{exit}})
	}
	require.Equal(t, "unclear", habit(newStory().loses().works().exits()))
	require.Equal(t, "finding", habit(newStory().loses().works().sends(1, "setData", "/a", history.OK).exits()), "it has carried on")
	require.Equal(t, "finding", habit(newStory().loses().works().at(80).exits()), "it has stayed")
	s := newStory().loses().works().exits()
	require.Equal(t, "finding", s.verdict(s.stalls("/a")), "the other process has missed the update")
}

func TestAProcessThatRunsAgainHasNotGivenUp(t *testing.T) {
	s := newStory().loses()
	crash := s.crashes(loss)
	s.at(41).fact(history.Fact{Kind: history.ClientStarted, Client: 1})
	require.Equal(t, "finding", s.verdict(crash, s.stalls("/a")))
}

func TestAnElectionMayEndWithCandidatesThatHaveGivenUp(t *testing.T) {
	deserted := func(s *story, others ...uint64) string {
		exit := s.log.Facts[len(s.log.Facts)-1].Seq
		return s.verdict(outcome.Finding{Rule: "leader-elected", Evidence: append(others, exit)})
	}
	require.Equal(t, "gave up", deserted(newStory().loses().exits()))
	require.Equal(t, "finding", deserted(newStory().at(15).exits()), "no call has failed")
	s := newStory().loses().exits()
	require.Equal(t, "finding", deserted(s, s.log.Ops[3].Call), "the other candidate still waits")
}

func TestAQuitterThatOnlyPolledANodeExcusesNoFailureAboutIt(t *testing.T) {
	for polled, want := range map[wire.Path]string{"/total": "finding", "/job": "unclear"} {
		s := &story{log: history.Log{End: &history.End{}}}
		s.sends(1, history.Handshake, "", history.OK).sends(1, "exists", polled, history.OK).sends(1, "exists", polled, history.OK)
		s.at(5).fact(history.Fact{Kind: history.FaultOn, Fault: cut, Hosts: &history.Hosts{Clients: []int{1, 2}}})
		crash := s.sends(1, "exists", polled, history.Unknown).at(40).crashes(loss)
		s.reconnects(2).sends(2, "getChildren", "/total", history.OK).at(90)
		failure := s.fails(2, history.ProcessFailure{Message: lost})
		failure.Rule, failure.Signature = string(history.DeclaredFailure), lost
		require.Equal(t, want, s.verdict(crash, failure), polled)
	}
}

func TestADeclaredAssertionMayReportTheErrorThatComesWithTheReconnect(t *testing.T) {
	verdict := func(s *story) string {
		failure := &history.ProcessFailure{Kind: history.AlwaysFailed, Assertion: "the call succeeds"}
		seq := s.fact(history.Fact{Kind: history.ProcessFailed, Client: 1, Guest: &history.Guest{Failure: failure}})
		return s.verdict(outcome.Finding{Checker: runchecks.ProcessChecker, Rule: string(failure.Kind), Evidence: []uint64{seq}})
	}
	require.Equal(t, "unclear", verdict(newStory().loses().reconnects(1)))
	require.Equal(t, "finding", verdict(newStory().loses().works()))
}

func TestAFindingGivesTheObservedLengthOfItsOutage(t *testing.T) {
	for end, want := range map[int]string{65: "an outage of 1m0s.", 45: "an outage of 40s.", 10: ""} {
		s := newStory()
		s.at(end).fact(history.Fact{Kind: history.FaultOff, Fault: cut})
		s.at(66).sends(1, history.Handshake, "", history.OK).sends(1, "setData", "/a", history.OK)
		detail := s.judged(s.crashes("NameError: x")).Findings()[0].Detail
		require.Contains(t, detail, want)
		require.Equal(t, want == "", detail == "", detail)
	}
}
