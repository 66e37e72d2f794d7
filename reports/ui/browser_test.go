package ui_test

import (
	"flag"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/browser"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
)

var pictures = flag.String("pictures", "", "where to keep pictures of the page")

// visit opens the page in a browser.
func (w watched) visit(t *testing.T) *browser.Page {
	s := httptest.NewServer(w)
	t.Cleanup(s.Close)
	p := browser.For(t) // it ends before the server, which waits for those who listen
	require.NoError(t, p.Go(s.URL+"/"+w.token+"/"))
	return p
}

// await returns when a condition on the page has become true.
func await(t *testing.T, p *browser.Page, condition string) {
	t.Helper()
	require.NoError(t, p.Ask(`new Promise(done => {
		const look = () => (`+condition+`) && done(true);
		new MutationObserver(look).observe(document, { childList: true, subtree: true, characterData: true, attributes: true });
		look();
	})`, nil), condition)
}

func ask[T any](t *testing.T, p *browser.Page, expression string) (answer T) {
	t.Helper()
	require.NoError(t, p.Ask(expression, &answer))
	return answer
}

// A finding that appears shows up, nothing in it runs, and its report can be read.
func TestInABrowser(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	w := watch(t)
	p := w.visit(t)
	await(t, p, `document.getElementById("line").className === "live"`)
	require.Equal(t, "None yet.", ask[string](t, p, `document.getElementById("none").textContent`))

	began := time.Now().Add(-time.Minute)
	w.tell(t, reports.Progress{
		Hunted: []string{hostile + ": who takes turns"}, State: reports.Running, Doing: "Running seeds", Began: began, Told: time.Now(), Share: 0.4, Runs: 120,
		Verdicts: map[string]int{"pass": 80, "fail": 38, "vacuous": 2}, Failing: map[string]int{hostile: 30, "ME-effect: update lost after session loss": 8}, Speed: "120 runs in 60.0s (2/s)", Account: hostile,
	})
	await(t, p, `document.getElementById("numbers").textContent.includes("120")`)
	w.find(t, hostile[:9]+"one", func(r *reports.Record) { r.Finding.Message, r.Finding.Quote = hostile, hostile })
	await(t, p, `document.querySelector("#findings h3 a")`)
	require.Contains(t, ask[string](t, p, `document.getElementById("findings").textContent`), hostile)
	require.Contains(t, ask[string](t, p, `document.getElementById("news").textContent`), "update lost", "who cannot see it hears of it")
	require.NoError(t, hunt.SaveOverview(w.dir, &reports.Campaign{}))
	await(t, p, `!document.getElementById("overview").hidden`)
	require.NoError(t, p.Review(*pictures, "ui"))
	require.Equal(t, "undefined", ask[string](t, p, `typeof ran`))

	require.NoError(t, p.Go(ask[string](t, p, `document.querySelector("#findings h3 a").href`)))
	require.Positive(t, ask[int](t, p, `document.querySelectorAll("#scroller svg .step").length`), "the report works here as it does from a file")
	require.Equal(t, "undefined", ask[string](t, p, `typeof ran`))
	require.Empty(t, p.Complaints)
}

// The link to a capture downloads it, from the list of findings and from a report.
func TestACaptureIsDownloaded(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	w := watch(t)
	w.find(t, "one", func(*reports.Record) {})
	for name, text := range map[string]string{"traffic.pcapng": "packets", "report.html": `<a href="traffic.pcapng">capture</a>`} {
		require.NoError(t, os.WriteFile(filepath.Join(w.dir, "one", name), []byte(text), 0o666))
	}
	p := w.visit(t)
	download := func() {
		t.Helper()
		const link = `document.querySelector("a[href$='traffic.pcapng']")`
		await(t, p, link)
		dir := t.TempDir()
		require.NoError(t, p.Download(link+".click()", dir))
		got, err := os.ReadFile(filepath.Join(dir, "traffic.pcapng"))
		require.NoError(t, err)
		require.Equal(t, "packets", string(got))
	}
	download()
	require.NoError(t, p.Go(ask[string](t, p, `document.querySelector("#findings h3 a").href`)))
	download()
}

// Who has something open, or the focus somewhere, keeps it when there is news.
func TestNewsDoNotDisturb(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	w := watch(t)
	w.find(t, "one", func(*reports.Record) {})
	p := w.visit(t)
	await(t, p, `document.querySelector("#findings details")`)
	require.NoError(t, p.Ask(`document.querySelector("#findings details").open = true; document.querySelector("#findings h3 a").focus()`, nil))
	w.find(t, "two", func(*reports.Record) {})
	await(t, p, `document.querySelectorAll("#findings li").length === 2`)
	require.True(t, ask[bool](t, p, `document.querySelector("#findings details").open`))
	require.Equal(t, "A", ask[string](t, p, `document.activeElement.tagName`))
	require.Empty(t, p.Complaints)
}
