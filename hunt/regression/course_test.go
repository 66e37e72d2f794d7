package regression

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

func testOf(front Front, x settings.Settings) *Test {
	t := New(front, settings.Resolved{Settings: x}, []*scenarios.Scenario{scenarios.Servers()})
	t.PlansIn, t.Prepare = hunt.PlansIn, func(*hunt.Config) error { return nil }
	return t
}

func TestEachFrontEndHasItsDefaults(t *testing.T) {
	type course struct {
		last          uint64
		shrink, extra int
		sweeps        bool
	}
	for front, want := range map[Front]course{
		HuntCommand: {300, 400, 0, true}, Framework: {20, 400, 0, false}, GoTest: {200, 150, 30, true}, ShortGoTest: {20, 150, 30, false},
	} {
		c, err := testOf(front, settings.Settings{}).Config()
		require.NoError(t, err)
		assert.Equal(t, want, course{c.To, c.Shrink, c.Extra, c.FinishSweep})

		c, err = testOf(front, settings.Settings{Seeds: "3..7", Shrink: new(int)}).Config()
		require.NoError(t, err)
		assert.Equal(t, course{last: 7}, course{c.To, c.Shrink, c.Extra, c.FinishSweep}, "settings override them")

		c, err = testOf(front, settings.Settings{For: time.Minute}).Config()
		require.NoError(t, err)
		assert.Greater(t, c.From, want.last, "a hunt for a time takes new seeds")
	}
}

func TestOnlyTheCommandPlansGoesOnAfterAnUnreadablePlan(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"a.json", "b.json"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("{"), 0o666))
	}
	for front, plans := range map[Front]int{PlansCommand: 2, Framework: 1, GoTest: 1} {
		test := testOf(front, settings.Settings{})
		test.Folders = []string{dir}
		r, err := test.Run(t.Context())
		require.NoError(t, err)
		assert.Len(t, r.Plans, plans)
		assert.Nil(t, r.Seeds)
		assert.Equal(t, verdict.BadInput, r.Status)
	}
}

func TestATestWithoutPlansAndSeedsIsSkippedUnlessItMustRun(t *testing.T) {
	test, hunted := testOf(Framework, settings.Settings{Seeds: settings.NoSeeds}), errors.New("hunted")
	test.Hunt = func(_ context.Context, c hunt.Config) (hunt.Summary, []hunt.Found, error) {
		assert.EqualValues(t, 1, c.Runs())
		return hunt.Summary{}, nil, hunted
	}
	r, err := test.Run(t.Context())
	require.NoError(t, err)
	assert.True(t, r.Skipped)

	test.RunsAtLeastOnce = true
	_, err = test.Run(t.Context())
	assert.Equal(t, hunted, err)
}

func TestTheVerdictOnSavedPlansAlone(t *testing.T) {
	in := func(s hunt.State) Plan { return Plan{Kept: hunt.Kept{State: s}} }
	fails := in(hunt.Fails)
	fails.Decides, fails.Found.Finding = true, outcome.Finding{Rule: "lost", Signature: "lost: a write"}
	for name, c := range map[string]struct {
		front   Front
		expect  string
		plans   []Plan
		status  verdict.Status
		skipped bool
	}{
		"fixed":                {GoTest, "", []Plan{in(hunt.Fixed), in(hunt.Drifted)}, verdict.Pass, false},
		"failing":              {GoTest, "", []Plan{in(hunt.Fixed), fails}, verdict.Fail, false},
		"expected":             {Framework, "lost", []Plan{fails}, verdict.Pass, false},
		"expected, not shown":  {Framework, "lost", []Plan{in(hunt.Fixed)}, verdict.Fail, false},
		"drifted":              {Framework, "", []Plan{in(hunt.Drifted), in(engine.Foreign)}, verdict.Undecided, false},
		"foreign":              {Framework, "", []Plan{in(engine.Foreign)}, verdict.Pass, true},
		"command: one drifted": {PlansCommand, "", []Plan{in(hunt.Fixed), in(hunt.Drifted)}, verdict.Undecided, false},
		"command: one foreign": {PlansCommand, "", []Plan{in(hunt.Fixed), in(engine.Foreign)}, verdict.Pass, false},
		"command: all foreign": {PlansCommand, "", []Plan{in(engine.Foreign)}, verdict.Undecided, false},
	} {
		got := (&Result{Test: testOf(c.front, settings.Settings{Expect: c.expect}), Plans: c.plans}).conclude()
		assert.Equal(t, c.status, got.Status, name)
		assert.Equal(t, c.skipped, got.Skipped, name)
	}
}
