package warnings_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
)

// Users have set strict to 1 with this meaning. Do not edit the list: give a new kind Level2.
func TestLevel1IsFrozen(t *testing.T) {
	const released = `driver-died error-may-be-hidden excused exit-on-disconnect failure-in-doubt finding-unrepeated gave-up library-defect
		logged-error optional-rule pid-file-removed retry-storm slow-failover unhandled-exception unreadable-reply values-late watch-leak`
	var kinds []string
	for _, row := range warnings.Rows() {
		if warnings.Fails(history.Warning{Kind: row.Kind, Rule: "some-rule"}, warnings.Level1) {
			kinds = append(kinds, string(row.Kind))
		}
		assert.False(t, row.Group == warnings.MayBeBug && row.FailsAt == warnings.Lax, "%s may be a bug, and fails no test", row.Kind)
	}
	assert.ElementsMatch(t, strings.Fields(released), kinds)
}

func TestTheLevelsAtWhichAWarningFails(t *testing.T) {
	for w, want := range map[history.Warning][3]bool{
		{Kind: warnings.RetryStorm}:                              {false, true, true},
		{Kind: warnings.RetryStorm, Level: warnings.Level2}:      {false, false, true},
		{Kind: warnings.SettingIgnored}:                          {},
		{Kind: warnings.SettingIgnored, Level: warnings.Level2}:  {false, false, true},
		{Kind: warnings.GaveUp}:                                  {},
		{Kind: "of-a-user"}:                                      {},
		warnings.ModeLost("threads", "VM 9", "none is slow", ""): {false, false, true},
	} {
		for level, fails := range want {
			assert.Equal(t, fails, warnings.Fails(w, warnings.Level(level)), "%+v at level %d", w, level)
		}
	}
}

func TestAnOccurrenceOfLevel2HidesNoneOfLevel1(t *testing.T) {
	old, later := history.Warning{Kind: warnings.LoggedError}, history.Warning{Kind: warnings.LoggedError, Level: warnings.Level2}
	var out outcome.Outcome
	out.Warn(later, old, later)
	assert.Equal(t, []history.Warning{old}, out.Warnings)
}
