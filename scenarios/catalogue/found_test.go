package catalogue

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios"
)

// Each plan under testdata/found once broke a recipe, a client or a server, or made a judge find
// what was none, and was kept when that was mended; its name says what it was.
func TestWhatWasFoundStaysFixed(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("testdata", "found", "*.json"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		plan := load(t, file)
		all := slices.Concat(All(), API(), scenarios.General())
		i := slices.IndexFunc(all, func(s *scenarios.Scenario) bool { return s.Name == plan.Scenario })
		require.GreaterOrEqual(t, i, 0, "%s is of scenario %q, and there is none", file, plan.Scenario)
		out := run(t, all[i], plan)
		require.Empty(t, out.Findings(), file)
		require.Positive(t, out.Ops, file)
	}
}

// Each plan under testdata/open shows what is wrong and not mended yet; there may be none. Whoever mends it moves the
// plan to testdata/found.
func TestWhatIsOpenIsOpenStill(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("testdata", "open", "*.json"))
	require.NoError(t, err)
	for _, file := range files {
		plan := load(t, file)
		all := slices.Concat(All(), API(), scenarios.General())
		i := slices.IndexFunc(all, func(s *scenarios.Scenario) bool { return s.Name == plan.Scenario })
		require.GreaterOrEqual(t, i, 0, "%s is of scenario %q, and there is none", file, plan.Scenario)
		require.NotEmpty(t, run(t, all[i], plan).Findings(), "%s shows nothing any more: move it to testdata/found", file)
	}
}
