package catalogue_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

// Each plan under testdata/found once broke a recipe, a client or a server, or made a judge find
// what was none, and was kept when that was mended; its name says what it was.
func TestWhatWasFoundStaysFixed(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("testdata", "found", "*.json"))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		out := catalogue.RunFile(t, library.Find, file)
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
		require.NotEmpty(t, catalogue.RunFile(t, library.Find, file).Findings(), "%s shows nothing any more: move it to testdata/found", file)
	}
}
