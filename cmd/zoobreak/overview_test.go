package main_test

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/browser"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
)

var pictures = flag.String("pictures", "", "where to keep pictures of the pages and plots")

func TestAReportThatCannotBeWrittenChangesNoVerdict(t *testing.T) {
	t.Parallel()
	out := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(out, "campaign.json", "in the way"), 0o777))
	r := zoobreak(t, "hunt", "servers-calm", "--seeds", "1..2", "--out", out)
	require.Zero(t, r.code, r.out)
	require.Contains(t, r.err, "cannot write the hunt's report")
	require.NotContains(t, r.out, "index.html")
}

// All that a hunt and an analysis leave fits its schema, can be made again from the data, and can be read.
func TestAHuntInABrowser(t *testing.T) {
	slowtest.EndToEnd(t)
	t.Parallel()
	if testing.Short() {
		t.Skip("hunts, analyses and draws")
	}
	out, seeds := t.TempDir(), "1..24"
	if *pictures != "" {
		seeds = "1..200"
	}
	r := zoobreak(t, "hunt", "naive-b07", "servers", "--strategy", "swarm,guided", "--seeds", seeds, "--keep-going", "--out", out)
	require.Equal(t, 1, r.code, r.err)
	c, err := hunt.OpenOverview(out)
	require.NoError(t, err)
	require.Len(t, c.Strategies, 2)
	found := c.Findings[0]
	require.Positive(t, found.Rate.Shown)
	require.Greater(t, found.Shrinking[0].Size.Ops, found.Size.Ops)
	require.Equal(t, found.Size, found.Shrinking[len(found.Shrinking)-1].Size)
	require.Contains(t, contents(t, out, "index.html"), "FOUND (finding "+found.ID)
	require.NotContains(t, contents(t, filepath.Join(out, found.Dir), "report.html"), "FOUND", "the results matrix has one place")
	dir := aRace(t)
	require.Contains(t, zoobreak(t, "analyse", dir).out, "Porcupine finds no linearization")
	requireATurn(t, dir)
	requireSchemas(t, out)
	requireReported(t, dir, "severity: safety", "reproduced 20 of 20 in fresh processes", " export "+dir, "The fix")

	first := contents(t, out, "index.html")
	require.NoError(t, os.Remove(filepath.Join(out, "index.html")))
	require.Zero(t, zoobreak(t, "report", out).code)
	require.True(t, first == contents(t, out, "index.html"), "the same data give the same page")
	require.Len(t, matches(t, out, "*.png"), 2)
	readPages(t, browser.For(t), out, dir)
}

func TestThePageOfAHuntIsDrawnFromData(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ args, has, lacks string }{
		{"register --seeds 8", "<h2>8 seeds", "Findings"},
		{"recipe-lock --seeds 12", "<h3>Checked</h3>", "0 seeds"},
		{"register --bug forgets", "1 finding in", "Signature:"},
		{"register --seeds 8 -v", "<li>linearizable</li>", "All figures"},
	} {
		out := t.TempDir()
		zoobreak(t, append([]string{"hunt", "--out", out}, strings.Fields(c.args)...)...)
		page := contents(t, out, "index.html")
		require.Contains(t, page, c.has, c.args)
		require.NotContains(t, page, c.lacks, c.args)
		require.NotContains(t, page, "<pre", "no part is a cut of the terminal")
	}
}

func TestAFindingLinksToItsHunt(t *testing.T) {
	t.Parallel()
	const link = `href="../index.html"`
	out, elsewhere := t.TempDir(), filepath.Join(t.TempDir(), "copy")
	zoobreak(t, "hunt", "register", "--bug", "forgets", "--out", out)
	dir := matches(t, out, "register-*")[0]
	require.Contains(t, contents(t, dir, "report.html"), link)
	require.Regexp(t, `register.read .*breaks the rule here`, contents(t, dir, "report.txt"))
	require.NoError(t, os.CopyFS(elsewhere, os.DirFS(dir)))
	for dir, linked := range map[string]bool{dir: true, elsewhere: false} {
		require.Zero(t, zoobreak(t, "report", dir).code)
		require.Equal(t, linked, strings.Contains(contents(t, dir, "report.html"), link))
	}
}

// aRace is the finding of a plan that is kept, because what shrinking leaves of a seed need not be a race.
func aRace(t *testing.T) (dir string) {
	out := t.TempDir()
	zoobreakIn(t, ".", "shrink", "testdata/race.json", "--runs", "1", "--out", out)
	return matches(t, out, "naive-b07-*")[0]
}

// withoutSpans joins the commands of a page, in which the folder is an element of its own.
func withoutSpans(page string) string {
	return regexp.MustCompile(`</?span[^>]*>`).ReplaceAllString(page, "")
}

// requireReported holds the data of a finding to their schemas, and looks for texts in its page.
func requireReported(t *testing.T, dir string, texts ...string) {
	requireSchemas(t, dir)
	page := withoutSpans(contents(t, dir, "report.html"))
	for _, text := range texts {
		require.Contains(t, page, text)
	}
}

func readPages(t *testing.T, p *browser.Page, out, dir string) {
	for name, file := range map[string]string{"campaign": filepath.Join(out, "index.html"), "analysed": filepath.Join(dir, "report.html")} {
		require.NoError(t, p.Go("file://"+file))
		require.NoError(t, p.Review(*pictures, name))
	}
	require.NoError(t, p.Look(2400, 600, "light", "screen"))
	require.NoError(t, p.Go("file://"+filepath.Join(dir, "porcupine.html")))
	var drawn string
	require.NoError(t, p.Ask(`document.getElementById("canvas").textContent`, &drawn))
	for _, text := range []string{"fault: ", "server 1", "session of client", `"add" by client`} {
		require.Contains(t, drawn, text)
	}
	require.NoError(t, p.Keep(*pictures, "porcupine"))
	require.NoError(t, p.Look(980, 100, "dark", "screen"))
	for _, file := range append(matches(t, out, "*.svg"), matches(t, dir, "*.svg")...) {
		require.NoError(t, p.Go("file://"+file))
		require.NoError(t, p.Legible(), file)
		require.NoError(t, p.Keep(*pictures, "plot-"+filepath.Base(file)))
	}
	require.Empty(t, p.Complaints)
}
