package reports_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/reports"
)

func TestScopeFollowsWhatWasDeclared(t *testing.T) {
	assert.Empty(t, reports.ScopeOf(nil, nil, map[string]int{"agreement": 1}).Lines(), "there are no real processes")

	endings := outcome.Endings{{Role: "logger", Terminated: 2}, {Role: "test", MustFinish: true}, {Role: "worker", Terminated: 2}}
	declared := outcome.Declared{
		{Role: "logger", Ignored: []outcome.Ignored{{Reason: outcome.NotAMessage, Count: 3, Example: "x\nzoobreak: acquired"}}},
		{Role: "worker", Kinds: map[string]int{"acquired": 5}},
	}
	s := reports.ScopeOf(endings, declared, map[string]int{"processes": 1, "belief": 5, "effects": 0, "agreement": 9})
	text := strings.Join(s.Lines(), "\n")
	for _, want := range []string{
		"no two clients believe that they hold one lock", "test finishes with exit code 0", "logger declared nothing", "logger was still running",
		"what no program declared: updates under a lock; views", `ignored: 3 lines of logger that looked like a declaration, such as "x\nzoobreak: acquired"`,
	} {
		assert.Contains(t, text, want)
	}
	assert.NotRegexp(t, "worker|test was still|belief|transactions", text)
	assert.Equal(t, "a crash, a hang, a declared failure or a lock error", s.Covers)
}

func TestScopeOfServersWithPropertiesClaimsMoreThanCrashes(t *testing.T) {
	endings := outcome.Endings{{Role: "broker", Server: true}}
	unchecked := func(examined map[string]int) string {
		return strings.Join(reports.ScopeOf(endings, nil, examined).Unchecked, "\n")
	}
	assert.Contains(t, unchecked(map[string]int{"processes": 1}), "only crashes were checked")
	assert.NotContains(t, unchecked(map[string]int{"processes": 1, "always": 4}), "only crashes")
	assert.Contains(t, unchecked(map[string]int{"processes": 1, "eventually": 1}), "recovers in other ways than the conditions state")
}
