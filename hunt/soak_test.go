package hunt_test

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
)

func soak(t *testing.T, s *scenarios.Scenario, last uint64, c hunt.Config) hunt.Soaked {
	t.Helper()
	line, err := hunt.Soak(context.Background(), s, 1, last, [2]*worker.Pool{newPool(t, 1), newPool(t, 1)}, c)
	require.NoError(t, err)
	require.Equal(t, last, line.Seeds())
	require.Zero(t, line.Once)
	return line
}

func TestASoakOfWhatIsRightIsClean(t *testing.T) {
	slowtest.Mark(t)
	line := soak(t, servers(), 20, hunt.Config{})
	line.Hollow = nil // twenty seeds are too few for every rare fault
	require.True(t, line.Clean(), "%+v", line)
	require.NotZero(t, line.Events)
	require.NotZero(t, line.Ops)
}

// Each thing that speaks against a range of seeds is seen, and makes the line unclean.
func TestASoakCountsWhatSpeaksAgainstIt(t *testing.T) {
	told := 0
	fails := soak(t, drifter(), 3, hunt.Config{Listen: hunt.Listener{Finding: func(hunt.Found) error { told++; return nil }}})
	require.Equal(t, 3, fails.Violations)
	require.Equal(t, 1, told, "of one kind")
	require.Zero(t, fails.Mismatches, "two fresh processes drift alike")

	fresh, used := newPool(t, 1), newPool(t, 1)
	_, err := used.Run(trial.New("drifter", trial.Source{Seed: scenarios.Seed{Root: 1}}, 0))
	require.NoError(t, err)
	drifts, err := hunt.Soak(context.Background(), drifter(), 1, 3, [2]*worker.Pool{fresh, used}, hunt.Config{})
	require.NoError(t, err)
	require.Equal(t, 3, drifts.Mismatches)

	idles := soak(t, idler(), 3, hunt.Config{})
	require.EqualValues(t, 3, idles.Vacuous)
	require.NotEmpty(t, idles.Hollow)
	for _, line := range []hunt.Soaked{fails, drifts, idles} {
		require.False(t, line.Clean(), "%+v", line)
	}
}

func TestASoakThatEndsEarlyClaimsNothing(t *testing.T) {
	ctx, stop := context.WithCancel(context.Background())
	stop()
	_, err := hunt.Soak(ctx, servers(), 1, 5, [2]*worker.Pool{newPool(t, 1), newPool(t, 1)}, hunt.Config{})
	require.Error(t, err)
}

// Judges that see nothing would keep a ledger clean for ever.
func TestASoakHasACanary(t *testing.T) {
	_, err := hunt.Soak(t.Context(), blind(), 1, 2, [2]*worker.Pool{newPool(t, 1), newPool(t, 1)}, hunt.Config{Canary: 1})
	require.ErrorContains(t, err, "the hunt is invalid")
}

func TestASoakThatEndsEarlyTellsWhatItSaw(t *testing.T) {
	pool := newPool(t, 1)
	pool.Patience = 100 * time.Millisecond
	line, err := hunt.Soak(t.Context(), hanger(), 5, 9, [2]*worker.Pool{pool, pool}, hunt.Config{})
	require.ErrorAs(t, err, new(*hunt.CutShortError))
	require.Equal(t, [3]uint64{5, 5, 1}, [3]uint64{line.First, line.Last, uint64(line.Violations)})
	require.EqualValues(t, 1, line.Once)
}

func TestALedgerCountsEachSeedOnce(t *testing.T) {
	l := hunt.Ledger{
		{Code: "a", Scenario: "servers", First: 1, Last: 10, Vacuous: 4},
		{Code: "b", Scenario: "servers", First: 1, Last: 90},
		{Code: "a", Scenario: "servers", First: 91, Last: 100, Unknown: 1},
		{Code: "a", Scenario: "wire", First: 1, Last: 2, Vacuous: 2},
	}
	seeds, _, _ := l.Ever()
	require.EqualValues(t, 102, seeds)
	require.Equal(t, []uint64{101, 3, 1}, []uint64{l.Next("servers"), l.Next("wire"), l.Next("edges")})
	sum, _ := l.Of("servers", "a")
	require.EqualValues(t, 20, sum.Seeds(), "those between are of another source")
	require.Equal(t, 3.0/15, sum.Bound())
	require.Equal(t, 1.0, l[3].Bound())
}

func TestALedgerCountsOnlyWhatWasRunOfThisSource(t *testing.T) {
	file := filepath.Join(t.TempDir(), "soak.jsonl")
	none, err := hunt.LoadLedger(file)
	require.NoError(t, err)
	require.Empty(t, none)

	hollow := []string{"rot was planned 2 times and never fired"}
	saved := hunt.Ledger{
		{Commit: "a", Code: "old", Scenario: "servers", First: 1, Last: 900, Violations: 7},
		{Commit: "b", Code: "new", Scenario: "servers", First: 1, Last: 10, Events: 5, Hollow: hollow},
		{Commit: "b", Code: "new", Scenario: "wire", First: 1, Last: 30},
		{Commit: "c", Code: "new", Scenario: "servers", First: 11, Last: 20, Events: 6, Vacuous: 2, Mismatches: 1},
	}
	require.NoError(t, saved.Save(file))
	l, err := hunt.LoadLedger(file)
	require.NoError(t, err)
	require.Equal(t, saved, l)

	sum, known := l.Of("servers", "new")
	require.True(t, known)
	require.Equal(t, hunt.Soaked{Commit: "c", Code: "new", Scenario: "servers", First: 1, Last: 20, Events: 11, Vacuous: 2, Mismatches: 1}, sum)
	_, known = l.Of("servers", "newer")
	require.False(t, known)
}

func TestABadLedgerIsRefused(t *testing.T) {
	for content, want := range map[string]string{
		"{\"scenario\":\"servers\",\"first\":5,\"last\":4}\n":                          "line 1: not a scenario with a range of seeds",
		"{\"scenario\":\"servers\",\"first\":1,\"last\":4}\n{\"seeds\":3}\n":           `line 2: json: unknown field "seeds"`,
		"{\"scenario\":\"servers\",\"first\":1,\"last\":4}\n{\"scenario\":\"servers\"": "line 2: the line is truncated",
	} {
		file := filepath.Join(t.TempDir(), "soak.jsonl")
		require.NoError(t, os.WriteFile(file, []byte(content), 0o600))
		_, err := hunt.LoadLedger(file)
		require.ErrorContains(t, err, want)
		require.ErrorContains(t, err, file)
	}
}
