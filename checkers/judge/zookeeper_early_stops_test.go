package judge

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/wire"
)

// stopsSecond returns a run whose second process has sent one request, and is stopped at 10 s. The first reads /plan.
func stopsSecond(request string, path wire.Path) *story {
	s := emptyStory().sends(1, "getData", "/plan", history.OK).sends(1, "create", "/members/1", history.OK).sends(2, request, path, history.OK)
	s.fact(history.Fact{Kind: history.Dialed, Client: 2, Guest: &history.Guest{}})
	s.log.End.EarlyStops = []recorded.EarlyStop{{Client: 2, At: s.at(10).now}}
	return s.at(20)
}

func (s *story) breaks(rule string, client int, viewed wire.Path) *outcome.Outcome {
	seq := s.fact(history.Fact{Kind: history.DeclaredData, Client: client, Path: viewed})
	return s.decide(Run{}, outcome.Finding{Rule: rule, Signature: rule, Evidence: []uint64{seq}})
}

func TestOnlyWhatMayLackAStoppedClientGetsAControlRun(t *testing.T) {
	coordinator := func() *story { return stopsSecond("setData", "/plan") }
	crash := history.ProcessFailure{Exit: "exit code 1", Message: "RuntimeError: no plan has come"}
	crashes := func(s *story) *outcome.Outcome { return s.decide(Run{}, s.fails(1, crash)) }
	peer := stopsSecond("create", "/members/2").at(9).sends(2, "getData", "/plan", history.OK)
	stopsAll := coordinator()
	stopsAll.fact(history.Fact{Kind: history.Census, Guest: &history.Guest{Since: stopsAll.now}})
	for name, c := range map[string]struct {
		out  *outcome.Outcome
		want bool
	}{
		"a vacancy":               {coordinator().breaks(programs.LeaderElected, 1, "/a"), true},
		"a registration":          {coordinator().breaks(programs.RegisteredOnce, 1, "/a"), true},
		"a view that it prompts":  {coordinator().breaks(programs.ViewConverges, 1, "/a"), true},
		"a crash":                 {crashes(coordinator()), true},
		"a view that it writes":   {coordinator().breaks(programs.ViewConverges, 1, "/plan"), false},
		"its own hang":            {coordinator().breaks(programs.Stuck, 2, "/a"), false},
		"safety":                  {coordinator().breaks(programs.ViewExisted, 1, "/a"), false},
		"a crash before the stop": {crashes(coordinator().at(9)), false},
		"a crash after a reader":  {crashes(stopsSecond("getChildren", "/")), false},
		"a final check":           {crashes(stopsAll), false},
		"a peer":                  {peer.at(20).breaks(programs.LeaderElected, 1, "/a"), false},
		"one that has only begun": {stopsSecond("create", "/members/2").breaks(programs.LeaderElected, 1, "/a"), true},
	} {
		assert.Equal(t, c.want, slices.ContainsFunc(c.out.Ledger, isAfterStop), name)
	}
}

func TestAnEarlyStopExcusesWhatTheControlRunLacks(t *testing.T) {
	vacant := func() *outcome.Outcome {
		return stopsSecond("setData", "/plan").breaks(programs.LeaderElected, 1, "/a")
	}
	reviewed := func(control *outcome.Outcome) *outcome.Outcome {
		return conclude(Subject{Outcome: vacant(), IsWhole: true}, BeforeAudits, func(Question) Answer { return Answer{Outcome: control} })
	}
	recalled := func(saved *outcome.Outcome) outcome.Verdict {
		out := vacant()
		Recall(out, saved)
		return out.Verdict
	}
	excused := reviewed(&outcome.Outcome{Verdict: outcome.Pass})
	assert.Equal(t, outcome.Pass, excused.Verdict)
	assert.Empty(t, excused.Findings())
	assert.Equal(t, "stopped-early", Excuses(excused.Ledger...)[0].Name)
	assert.Equal(t, outcome.Pass, recalled(excused), "a saved history is judged alike")

	assert.Equal(t, outcome.Fail, reviewed(vacant()).Verdict)
	assert.Equal(t, outcome.Unknown, reviewed(&outcome.Outcome{Verdict: outcome.Unknown}).Verdict)
	assert.Equal(t, outcome.Fail, recalled(vacant()))
}
