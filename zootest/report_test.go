package zootest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

func TestTheReportOfAPassingSeed(t *testing.T) {
	slowtest.ShortSeeds(t)
	dir := t.TempDir()
	passed, output := victim(t, dir, "^Fine$", "-zoobreak.report")
	require.False(t, passed)
	require.Contains(t, output, "-zoobreak.report needs -zoobreak.seed or -zoobreak.plan")

	passed, output = victim(t, dir, "^Fine$", "-zoobreak.seeds=", "-zoobreak.seed=2", "-zoobreak.report")
	require.True(t, passed, output)
	report := filepath.Join(dir, "zoobreak-out", "Fine-seed-2")
	require.Contains(t, output, filepath.Join(report, "report.html"))
	for file, want := range map[string]string{
		"report.html": "no violation found", "timeline.svg": "believes that it holds the lock", "measures.svg": ">ok<",
	} {
		got, err := os.ReadFile(filepath.Join(report, file))
		require.NoError(t, err)
		require.Contains(t, string(got), want)
	}
	passed, output = victim(t, dir, "^Fine$", "-zoobreak.plan="+filepath.Join(report, "plan.json"))
	require.True(t, passed, output)
}

func TestAVerbosePassLeavesThePageOfItsHunt(t *testing.T) {
	slowtest.Mark(t)
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	file := filepath.Join(dir, "zoobreak-out", "Fine", "index.html")
	passed, output := victim(t, dir, "^Fine$", "-zoobreak.verbose=false")
	require.True(t, passed, output)
	require.NoFileExists(t, file)
	passed, output = victim(t, dir, "^Fine$", "-test.v", "-zoobreak.verbose")
	require.True(t, passed, output)
	require.Contains(t, output, "Report: "+file)
	page, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Regexp(t, `(?s)<h2>[^<]*passed.*<h3>Checked</h3>`, string(page))
}

func TestTheReportOfAFailingSeedHasPorcupinesDrawing(t *testing.T) {
	slowtest.Mark(t)
	slowtest.ParallelWithShortSeeds(t)
	dir := t.TempDir()
	_, output := victim(t, dir, "^Misanswered$", "-zoobreak.seeds=", "-zoobreak.seed=2", "-zoobreak.report", "-zoobreak.shrink=0")
	require.FileExists(t, filepath.Join(dir, "zoobreak-out", "Misanswered-seed-2", "porcupine.html"), output)
}
