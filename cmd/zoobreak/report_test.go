package main_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

// kept copies a finding that a hunt has left.
func kept(t *testing.T) (dir string) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "finding")
	require.NoError(t, os.CopyFS(dir, os.DirFS("../../reports/page/testdata/lost-update")))
	return dir
}

func contents(t *testing.T, path ...string) string {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return string(b)
}

// Everything that people read comes from the data, and says what the names in it mean.
func TestReport(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	dir := kept(t)
	r := zoobreak(t, "report", dir)
	require.Zero(t, r.code, r.err)
	require.Equal(t, "Naive recipe B13, a lock without a fencing token: Lost update under a lock (update lost after session loss)\nreport:  "+dir+"/report.html\n", r.out)
	for _, name := range []string{"report.txt", "report.md", "report.html", "timeline.svg", "timeline.png"} {
		require.NotEmpty(t, contents(t, dir, name))
	}
	require.Contains(t, contents(t, dir, "report.html"), "recipes.Lock: send its Token")
	first := contents(t, dir, "report.html")
	require.NoError(t, os.Remove(filepath.Join(dir, "report.html")))
	require.Equal(t, []string{"dir", "page", "title", "type"}, zoobreak(t, "report", dir, "--json").lines(t)[0].fields())
	require.Equal(t, first, contents(t, dir, "report.html"))
}

func TestReportForToolsOfOthers(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	dir := kept(t)
	require.Zero(t, zoobreak(t, "report", "--perfetto", "--shiviz", "--graphviz", "--mermaid", "--edn", dir).code)
	require.Contains(t, contents(t, dir, "story.mmd"), "sequenceDiagram")
	require.Contains(t, contents(t, dir, "history.edn"), ":nemesis")
	require.Contains(t, contents(t, dir, "perfetto.json"), `"traceEvents":[{`)
	require.Contains(t, contents(t, dir, "shiviz.log"), "\nserver-1 {\"server-1\":1}\n")
	require.Contains(t, contents(t, dir, "happens-before.dot"), "client B writes the counter of /lock = 1 (version 2)")
}

// What continuous integration shows of a hunt: each check, and the story of what it found.
func TestHuntForJUnit(t *testing.T) {
	t.Parallel()
	long(t)
	dir := t.TempDir()
	r := zoobreakIn(t, dir, "hunt", "naive-b13", "naive-b13-fixed", "--seeds", "7..7", "--keep-going", "--junit", "junit.xml")
	require.Equal(t, 1, r.code, r.err)
	xml := contents(t, dir, "junit.xml")
	require.Contains(t, xml, `<failure message="naive-b13: Lost update under a lock (update lost after session loss)">`)
	require.Contains(t, xml, "replay zoobreak-out/naive-b13-me-effect-789b")
	_, fixed, _ := strings.Cut(xml, `<testsuite name="naive-b13-fixed"`)
	require.NotContains(t, fixed, "<failure")
	require.Contains(t, fixed, `name="effects"`)
	require.Contains(t, contents(t, dir, "zoobreak-out", "index.html"), `href="./naive-b13-me-effect-789b/report.html"`)
}

// Older versions kept the history within the outcome, and no trace.
func TestReportOfAnOlderFinding(t *testing.T) {
	t.Parallel()
	slowtest.Mark(t)
	dir := kept(t)
	o, err := hunt.LoadOutcome(dir)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "outcome.json"), hunt.Encode(o), 0o666))
	require.NoError(t, os.Remove(filepath.Join(dir, "trace.jsonl")))
	require.NoError(t, os.Remove(filepath.Join(dir, "history.jsonl")))
	require.Zero(t, zoobreak(t, "report", dir).code)
	require.Contains(t, contents(t, dir, "report.html"), `"messages":null`)
	require.Contains(t, contents(t, dir, "report.txt"), "11. 6.329951s  client B writes the counter of /lock = 1 (version 2)")
	require.Equal(t, 1, zoobreak(t, "check", dir).code, "it is judged as well")
}

func TestReportSaysWhichFileIsWrong(t *testing.T) {
	t.Parallel()
	dir := kept(t)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "trace.jsonl"), []byte("{}\n{"), 0o666))
	r := zoobreak(t, "report", dir)
	require.Equal(t, 64, r.code)
	require.Equal(t, "zoobreak: "+dir+"/trace.jsonl: line 2: unexpected end of JSON input\n", r.err)
	require.NoFileExists(t, filepath.Join(dir, "report.html"))
}

// What a finding hangs on is found out by leaving it out, and the way around a mistake holds.
func TestAnalyse(t *testing.T) {
	t.Parallel()
	long(t)
	dir := kept(t)
	r := zoobreak(t, "analyse", dir, "--json")
	require.Zero(t, r.code, r.err)
	a := r.lines(t)[0]
	require.Greater(t, a["alone"].(map[string]any)["shown"], 30.0)
	parts := a.list(t, "without")
	require.Len(t, parts, 3, "a fault and two operations")
	for _, p := range parts {
		require.Equal(t, 0.0, p["shown"], p["what"])
	}
	require.Equal(t, 0.0, a["around"].(map[string]any)["shown"])
	require.Nil(t, a["turn"], "it is likely from the beginning")
	page := contents(t, dir, "report.html")
	require.Contains(t, page, "The fixed version, naive-b13-fixed, passes the same plan. With other latencies it shows the finding in 0 of 40 runs")
	require.Contains(t, page, "When client B begins to write the counter of /lock = 1, at 6.327000s, no message can have informed it of this: client A writes the counter of /lock = 1")
	require.Contains(t, contents(t, dir, "report.md"), "<summary>What it depends on</summary>")
}

// A race is lost at some event: before it the finding is rare, and behind it certain.
func requireATurn(t *testing.T, dir string) {
	f, err := hunt.Open(dir)
	require.NoError(t, err)
	turn := f.Analysis.Turn
	require.NotNil(t, turn)
	require.Greater(t, turn.Behind.Shown, turn.Before.Shown)
	require.NotEmpty(t, turn.Event)
}
