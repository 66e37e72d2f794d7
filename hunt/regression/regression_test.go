package regression

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/scenarios/settings"
)

func TestAVacuousRunGetsOnlyItsOwnRemedy(t *testing.T) {
	var v inconclusiveRuns
	v.count(&outcome.Outcome{Verdict: outcome.Vacuous, Faults: []outcome.FaultCount{{Armed: 1}}})
	require.Equal(t, "\nIn 1 run, none of the planned faults fired. Wait.", v.remedies(Advice{Unfired: "Wait.", Unchecked: "Check."}))
}

// keptAfter returns the seeds of the plans that are left after a hunt in which seed 1 fails, and is shrunk to the plan of seed 2.
func keptAfter(t *testing.T, reproduced int, huntErr error) (seeds []string) {
	dir, s := t.TempDir(), library.All()[0]
	list := func() (seeds []string) {
		files, _ := hunt.PlansIn(dir)
		for _, file := range files {
			r, err := hunt.LoadRepro(file)
			require.NoError(t, err)
			seeds = append(seeds, r.Plan.Seed)
		}
		return seeds
	}
	test := New(Framework, settings.Resolved{}, []*scenarios.Scenario{s})
	test.Folders, test.PlansIn, test.Unmeasured = []string{dir}, hunt.PlansIn, true
	test.Prepare = func(*hunt.Config) error { return nil }
	test.Hunt = func(_ context.Context, c hunt.Config) (hunt.Summary, []hunt.Found, error) {
		o := &outcome.Outcome{Verdict: outcome.Fail}
		f := hunt.Seen(s, s.Draw(1), o, outcome.Finding{Rule: "r", Signature: "r: s"})
		c.Listen.Seen(f)
		require.Equal(t, []string{"1"}, list(), "it is saved at once")
		f.Plan, f.Reproduced, f.Of = s.Draw(2), reproduced, 1
		return hunt.SummaryOf(s, o, nil), []hunt.Found{f}, huntErr
	}
	_, err := test.Run(t.Context())
	require.Equal(t, huntErr, err)
	return list()
}

func TestWhatBecomesOfADraft(t *testing.T) {
	require.Equal(t, []string{"2"}, keptAfter(t, 1, nil), "the shrunk plan replaces it")
	require.Empty(t, keptAfter(t, 0, nil), "an unconfirmed finding is no regression test")
	require.Empty(t, keptAfter(t, 1, &history.SetupError{}), "nor is a mistake in the test")
	require.Equal(t, []string{"1"}, keptAfter(t, 1, errors.New("no worker starts")))
}

func TestOnlyAPlanCanBeAStray(t *testing.T) {
	dir, plan := t.TempDir(), library.All()[0].Draw(1).JSON()
	for name, text := range map[string][]byte{"a.json": plan, "b.json.txt": plan, "README.md": []byte("Plans.")} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), text, 0o666))
	}
	warnings := Strays(dir)
	require.Len(t, warnings, 1)
	require.Contains(t, warnings[0].Message, "b.json.txt")
}
