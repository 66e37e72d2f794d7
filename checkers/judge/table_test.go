package judge

import (
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/defects"
	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/wire"
)

func (s *story) decide(run Run, findings ...outcome.Finding) *outcome.Outcome {
	out := &outcome.Outcome{Checks: []outcome.Check{{Verdict: outcome.Fail, Findings: findings}}}
	s.log.End.At = s.now
	Decide(&s.log, out, run)
	out.Settle(0)
	Close(out, run)
	return out
}

// ruling returns that of one finding. It checks that a doubt is quoted, and that a strict test fails on it.
func (s *story) ruling(t *testing.T, run Run, f outcome.Finding) recorded.Ruling {
	t.Helper()
	out := s.decide(run, f)
	require.Len(t, out.Ledger, 1)
	ruling := out.Ledger[0].Ruling
	require.Equal(t, ruling == recorded.Stands, out.Verdict == outcome.Fail)
	if ruling == recorded.Doubted {
		require.Contains(t, out.Warnings[0].Message, f.Message)
	}
	run.Strict = true
	require.Equal(t, ruling == recorded.Stands || ruling == recorded.Doubted, s.decide(run, f).Verdict == outcome.Fail)
	return ruling
}

func (s *story) fails(client int, f history.ProcessFailure) outcome.Finding {
	f.Kind, f.Exception, f.Error = history.Crashed, frames.ParseError(f.Message).Type, f.Message
	seq := s.fact(history.Fact{Kind: history.ProcessFailed, Client: client, Guest: &history.Guest{Failure: &f}})
	return outcome.Finding{Checker: runchecks.ProcessChecker, Rule: string(history.Crashed), Message: f.Message, Evidence: []uint64{seq}}
}

func (s *story) stopsRivals(race recorded.Race) *story {
	s.fact(history.Fact{Kind: factkind.RivalsStopped, Hosts: &history.Hosts{Race: &race}})
	return s
}

func (s *story) suffers(kind string) *story {
	s.fact(history.Fact{Kind: history.FaultOn, Fault: &history.Fault{Kind: kind}})
	return s
}

func (s *story) inOutage() Run { return Run{Faults: []Fault{{Fault: held.FaultsOf(&s.log)[0]}}} }

func TestNoRowExcusesAProgrammingError(t *testing.T) {
	for _, message := range []string{"KeyError: 'a'", "panic: assignment to entry in nil map", "java.lang.NullPointerException"} {
		s := newStory().suffers("redeploy").suffers("wipe").stopsRivals(recorded.Race{}).loses()
		run := s.inOutage()
		run.Beyond, run.NeedData = true, []string{runchecks.ProcessChecker}
		require.Equal(t, recorded.Stands, s.ruling(t, run, s.fails(1, history.ProcessFailure{Message: message, After: recorded.ToldToStop})), message)
	}
}

func TestAStaggeredStartCoversOnlyWhatItCanExplain(t *testing.T) {
	for message, want := range map[string]recorded.Ruling{"AssertionError: no peer": recorded.Doubted, "KeyError: 'a'": recorded.Stands} {
		s := newStory()
		failure := s.fails(1, history.ProcessFailure{Message: message})
		require.Equal(t, want, s.ruling(t, Run{Staggered: true}, failure), message)
		require.Equal(t, recorded.Stands, s.ruling(t, Run{}, failure), message)
	}
	require.Equal(t, recorded.Stands, newStory().ruling(t, Run{Staggered: true}, outcome.Finding{Rule: "always", Message: "a task is gone"}))
}

func TestASkipCoversOnlyWorkThatStops(t *testing.T) {
	s := newStory()
	s.log.End.Warnings = []history.Warning{{Kind: warnings.ProgramSkipped}}
	stopped := outcome.Finding{Rule: habits.Rule, Message: `the habit "alive" stopped`}
	require.Equal(t, recorded.Doubted, s.ruling(t, Run{}, stopped))
	require.Equal(t, outcome.Fail, newStory().decide(Run{}, stopped).Verdict)
	require.Equal(t, recorded.Stands, s.ruling(t, Run{}, s.fails(1, history.ProcessFailure{Message: "AssertionError: no peer"})))
}

func TestAProgramMayEndAtSIGTERMButNotFail(t *testing.T) {
	for _, c := range []struct {
		exit, message string
		want          recorded.Ruling
	}{
		{"exit code 3", "", recorded.Harmless},
		{"exit code 1", "KeyboardInterrupt", recorded.Harmless},
		{"exit code 1", "error: context canceled", recorded.Harmless},
		{"exit code 1", "2026/01/02 10:00:00 got SIGTERM, exiting", recorded.Harmless},
		{"exit code 1", "error: 3 jobs were lost during shutdown", recorded.Doubted},
		{"exit code 1", "InterruptedTransferError: half done", recorded.Doubted},
		{"exit code 1", "assertion totals: 12 passed, 0 failed", recorded.Doubted},
		{"exit code 1", "a job is left", recorded.Doubted},
		{"exit code 1", "RuntimeError: a job is left", recorded.Doubted},
		{"signal 6 (aborted)", "", recorded.Doubted},
		{"signal 6 (aborted)", "a.c:3: main: Assertion `n == 0' failed.", recorded.Stands},
		{"signal 11 (segmentation fault)", "", recorded.Stands},
		{"exit code 1", lost, recorded.Stands},
	} {
		s := newStory()
		require.Equal(t, c.want, s.ruling(t, Run{}, s.fails(1, history.ProcessFailure{Exit: c.exit, Message: c.message, After: recorded.ToldToStop})), c)
		require.Equal(t, recorded.Stands, s.ruling(t, Run{}, s.fails(2, history.ProcessFailure{Exit: c.exit, Message: c.message})), "unasked: %v", c)
	}
}

func TestATeardownCoversOnlyItsOwnTransactions(t *testing.T) {
	s := newStory().at(7)
	s.fact(history.Fact{Kind: factkind.TestTearsDown, Client: 1})
	for commit, want := range map[recorded.Commit]recorded.Ruling{
		{Author: 1, At: s.now + 1}: recorded.Doubted, {Author: 1, At: s.now - 1}: recorded.Stands, {Author: 2, At: s.now + 1}: recorded.Stands,
	} {
		f := outcome.Finding{Rule: "always", Message: "a task is gone", Property: &recorded.Violation{Transaction: &commit}}
		require.Equal(t, want, s.ruling(t, Run{}, f), commit)
	}
}

func TestAServerMayFailFastButNotByAMistake(t *testing.T) {
	for _, after := range []recorded.Circumstance{recorded.DiskFailed, recorded.CallRefused, recorded.Restarting} {
		for message, want := range map[string]recorded.Ruling{"OSError: no": recorded.Harmless, "KeyError: 'a'": recorded.Stands} {
			s := newStory()
			crash := recorded.BackgroundCrash{Client: -1, Failure: recorded.Crash{Exit: "exit code 1", Message: message}}
			s.log.End.ProvokedCrashes = []recorded.ProvokedCrash{{BackgroundCrash: crash, After: after, Main: true}}
			require.Equal(t, want, s.decide(Run{}).Ledger[0].Ruling, "%s, %s", after, message)
		}
	}
}

func TestAQuietEndCoversOnlyWhatCanFollowFromIt(t *testing.T) {
	s := newStory()
	before := s.fails(1, history.ProcessFailure{Message: lost})
	s.at(7).stopsRivals(recorded.Race{}).at(8)
	require.Equal(t, recorded.Stands, s.ruling(t, Run{}, before))
	require.Equal(t, recorded.Doubted, s.ruling(t, Run{}, s.fails(2, history.ProcessFailure{Message: lost})))
	for rule, want := range map[string]recorded.Ruling{
		"one-holder": recorded.Stands, "barrier-holds": recorded.Stands, "item-processed": recorded.Harmless, "program-stuck": recorded.Doubted,
	} {
		require.Equal(t, want, s.ruling(t, Run{}, outcome.Finding{Rule: rule}), rule)
	}
}

func TestAStallAfterAQuietEndCountsAfterAMissedChange(t *testing.T) {
	s := newStory().stopsRivals(recorded.Race{Missed: true})
	require.Equal(t, recorded.Stands, s.ruling(t, Run{}, outcome.Finding{Rule: "item-processed"}))
	require.Equal(t, recorded.Doubted, s.ruling(t, Run{}, outcome.Finding{Rule: "program-stuck"}))
	s.fact(history.Fact{Kind: history.ProgressAwaited, Guest: &history.Guest{Patience: 9}})
	require.Equal(t, recorded.Stands, s.ruling(t, Run{}, outcome.Finding{Rule: "program-stuck"}))
}

func TestAStaleViewAfterAQuietEndCountsIfTheRaceConcernsIt(t *testing.T) {
	ruling := func(client int, path wire.Path) recorded.Ruling {
		s := newStory().stopsRivals(recorded.Race{Held: recorded.Request{Client: 1, Path: "/members/a"}})
		return s.ruling(t, Run{}, outcome.Finding{Rule: "view-converges", Evidence: []uint64{s.fact(history.Fact{Client: client, Path: path})}})
	}
	require.Equal(t, recorded.Stands, ruling(1, "/members"))
	require.Equal(t, recorded.Harmless, ruling(1, "/member"))
	require.Equal(t, recorded.Harmless, ruling(2, "/members"))
}

func TestALibraryDefectThatStallsCoversAStoppedHabit(t *testing.T) {
	findings := func(other recorded.Excused) (rules []string) {
		s := newStory()
		out := &outcome.Outcome{Checks: []outcome.Check{
			{Name: "programs", Excused: []recorded.Excused{other}},
			{Name: habits.CheckerName, Findings: []outcome.Finding{{Checker: habits.CheckerName, Rule: habits.Rule}}},
		}}
		Decide(&s.log, out, Run{Checkers: []checkers.Checker{habits.Checker(nil, nil)}})
		for _, f := range out.Findings() {
			rules = append(rules, f.Rule)
		}
		return rules
	}
	require.Equal(t, []string{"program-stuck"}, findings(recorded.Excused{Rule: "program-stuck", Defect: defects.GoDoubleCreate}))
	require.Contains(t, findings(recorded.Excused{Rule: "lock-granted", Name: "not-yet", Remedy: "wait longer"}), habits.Rule)
	require.Contains(t, findings(recorded.Excused{Rule: "ME-belief", Defect: defects.KazooSilentServer}), habits.Rule)
}

func TestDataLossCoversOnlyItsOwnTime(t *testing.T) {
	s := newStory()
	event := func(second int) uint64 { return s.at(second).fact(history.Fact{Client: 1}) }
	first, second := event(7), event(8)
	s.at(10).suffers("redeploy").at(12).sends(1, history.Handshake, "", history.OK)
	s.at(30).sends(9, history.Handshake, "", history.OK) // a newcomer has nothing to recover from
	third, fourth := event(30), event(31)
	ruling := func(rule string, evidence ...uint64) recorded.Ruling {
		return s.ruling(t, Run{NeedData: []string{"locks"}}, outcome.Finding{Checker: "locks", Rule: rule, Evidence: evidence})
	}
	require.Equal(t, recorded.Stands, ruling("ME-belief", first, second))
	require.Equal(t, recorded.Harmless, ruling("ME-belief", second, third))
	require.Equal(t, recorded.Stands, ruling("ME-belief", third, fourth))
	require.Equal(t, recorded.Doubted, ruling("grant-is-live", third, fourth))
	require.Equal(t, recorded.Harmless, ruling("tokens-rise", third, fourth))
}

func TestBeyondNeedsAFaultOutsideTheModel(t *testing.T) {
	s, run := newStory(), Run{Beyond: true, Checkers: checkers.All()}
	outage := outcome.Finding{Checker: "liveness", Rule: "progress-after-heal"}
	require.Equal(t, recorded.Stands, s.ruling(t, run, outage))
	require.Equal(t, recorded.Harmless, s.suffers("wipe").ruling(t, run, outage))
	require.Equal(t, recorded.Stands, s.ruling(t, run, outcome.Finding{Checker: "durability", Rule: "acked-write-durable"}))
	stale := outcome.Finding{Rule: "view-converges"}
	require.Equal(t, recorded.Stands, s.ruling(t, run, stale), "the service has recovered")
	require.Empty(t, s.decide(run, outage, stale).Findings())
}

func TestAnExcuseForOneOccurrenceHidesNoOther(t *testing.T) {
	s := newStory().loses()
	first := s.crashes(loss)
	s.reconnects(2).sends(2, "setData", "/b", history.OK).at(90)
	second := s.fails(2, history.ProcessFailure{Message: lost})
	second.Rule = ""
	first.Repeats = []outcome.Finding{second, second}
	out := s.decide(s.inOutage(), first)
	require.Len(t, out.Findings(), 1)
	require.Equal(t, lost, out.Findings()[0].Message)
	require.Len(t, out.Ledger, 2)
	require.Equal(t, []int{1, 1, 2, 2}, []int{out.Ledger[0].Process, out.Ledger[0].Count, out.Ledger[1].Process, out.Ledger[1].Count})
}

func TestATeardownAfterAFailureIsADoubt(t *testing.T) {
	s := newStory()
	out := s.decide(Run{}, s.fails(1, history.ProcessFailure{Message: loss}), s.fails(1, history.ProcessFailure{Message: lost, Further: true}))
	require.Len(t, out.Findings(), 1)
	require.Contains(t, out.Warnings[0].Message, lost)
}

func TestAStrictTestFailsOnlyOnWarningsAboutTheProgram(t *testing.T) {
	for kind, fails := range map[history.WarningKind]bool{history.DriverDied: true, warnings.CommandAlwaysFails: false} {
		out := &outcome.Outcome{Verdict: outcome.Pass, Warnings: []history.Warning{{Kind: kind}}}
		Close(out, Run{Strict: true})
		Close(out, Run{Strict: true})
		require.Equal(t, fails, out.Verdict == outcome.Fail, kind)
		require.Equal(t, len(out.Findings()), len(out.Ledger), kind)
	}
}

func TestKnownDefectsFailsOnADefectThatOnlyDelays(t *testing.T) {
	findings := func(run Run, subject string) []outcome.Finding {
		out := &outcome.Outcome{Verdict: outcome.Pass, Warnings: []history.Warning{{Kind: warnings.SlowFailover, Subject: subject}}}
		Close(out, run)
		return out.Findings()
	}
	require.Empty(t, findings(Run{}, defects.GoSlowHandshake))
	require.Len(t, findings(Run{KnownDefects: true}, defects.GoSlowHandshake), 1)
	require.Empty(t, findings(Run{KnownDefects: true}, "of no known library"))
}

func TestTheManualListsEachRow(t *testing.T) {
	page, err := os.ReadFile("../../docs/reference/verdicts.md")
	require.NoError(t, err)
	for r := range slices.Values(table) {
		require.Contains(t, string(page), "`"+r.name+"`")
	}
}

func TestALoggedErrorHasTheNameOfItsDefect(t *testing.T) {
	logged := history.Warning{Kind: warnings.LoggedError, Subject: "NullPointerException", Defect: "curator/null-path"}
	out := &outcome.Outcome{Verdict: outcome.Pass, Warnings: []history.Warning{logged}}
	Close(out, Run{})
	require.Equal(t, "curator/null-path", out.Findings()[0].Defect)
	require.Equal(t, "logged-error: NullPointerException", out.Findings()[0].Signature)
}
