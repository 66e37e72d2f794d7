package judge

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func emptyStory() *story { return &story{log: history.Log{End: &history.End{}}} }

// repeats lets the first process send one request at an interval, from one second until another.
func (s *story) repeats(name string, status history.Status, from, until int, every time.Duration) *story {
	for s.at(from); s.now < clock.Instant(time.Duration(until)*time.Second); s.now = s.now.Add(every) {
		s.sends(1, name, "/a", status)
	}
	return s
}

func TestAStormNeedsASignOfARetry(t *testing.T) {
	const pace, refused, lost = 5 * time.Millisecond, "request failed: not the leader", "request failed: zk: connection closed"
	inOutage := func(every time.Duration) *story {
		return newStory().reconnects(1).repeats("getData", history.OK, 66, 70, every)
	}
	refusing := func() *story { return emptyStory().repeats("setData", history.Fail, 10, 14, pace) }
	for _, c := range []struct {
		name, message   string
		run             *story
		lines, prompted int
		rounds          int
		isStorm         bool
	}{
		{name: "only the line", message: refused, run: inOutage(time.Second)},
		{name: "it says so", message: "it failed; retrying", run: inOutage(time.Second), isStorm: true},
		{name: "it sleeps for 10 ms", message: "it failed; retrying", run: inOutage(time.Second), rounds: 300},
		{name: "no pause", message: refused, run: inOutage(time.Second), lines: 9000, isStorm: true},
		{name: "faster when it fails", message: lost, run: inOutage(time.Second), isStorm: true},
		{name: "as fast when it works", message: lost, run: inOutage(pace)},
		{name: "its load asks for a missing node", message: lost, run: inOutage(time.Second).repeats("exists", history.Fail, 70, 72, pace)},
		{name: "its callers set the pace", message: lost, run: inOutage(time.Second), prompted: 560},
		{name: "it never had time to work", message: lost, run: emptyStory().suffers("cut").at(70)},
		{name: "one request is refused", message: refused, run: refusing(), isStorm: true},
		{name: "each refusal follows a read", message: refused, run: refusing().repeats("getData", history.OK, 10, 14, pace), isStorm: true},
		{name: "half of its load is refused", message: refused, run: refusing().repeats("setData", history.OK, 10, 14, pace)},
	} {
		const second = clock.Instant(time.Second)
		c.run.log.End.RepeatedErrors = []recorded.RepeatedError{{
			Process: 1, Shape: "it failed", Message: c.message, Since: 10 * second, Noticed: 13 * second, Until: 14 * second,
			Lines: max(c.lines, 601), Rounds: cmp.Or(c.rounds, 600), Prompted: c.prompted,
		}}
		out := c.run.decide(Run{})
		_, found := out.Find("retry-storm: it failed")
		assert.Equal(t, c.isStorm, found, c.name)
		assert.Equal(t, !c.isStorm, out.Ledger[0].Excuse.Name == "no-retry", c.name)
	}
}

func TestAnExpectedStormNeedsNoSign(t *testing.T) {
	fails := func(process int, run Run) bool {
		s := emptyStory()
		s.log.End.RepeatedErrors = []recorded.RepeatedError{{
			Process: process, Shape: "no session", Message: "no session", Noticed: clock.Instant(3 * time.Second), Lines: 151, Rounds: 150, Prompted: 150,
		}}
		_, found := s.decide(run).Find("retry-storm: no session")
		return found
	}
	expects := Run{Expected: func(f outcome.Finding) bool { return f.Rule == "retry-storm" }}
	assert.False(t, fails(1, Run{}))
	assert.True(t, fails(1, expects))
	assert.False(t, fails(-1, expects), "a server that only answers")
}
