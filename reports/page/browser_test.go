package page_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/internal/lib/cmdline"
	"github.com/zoobreak/zoobreak/internal/testkit/browser"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/plots"
)

var pictures = flag.String("pictures", "", "where to keep pictures of the page")

// open returns a browser, with what opens findings in it as people do: from a file.
func open(t testing.TB) (p *browser.Page, show func(reports.Finding)) {
	p = browser.For(t)
	file := filepath.Join(t.TempDir(), "report.html")
	return p, func(f reports.Finding) {
		t.Helper()
		require.NoError(t, os.WriteFile(file, []byte(written(t, f)), 0o666))
		require.NoError(t, p.Go("file://"+file))
	}
}

func ask[T any](t testing.TB, p *browser.Page, expression string) (answer T) {
	t.Helper()
	require.NoError(t, p.Ask(expression, &answer))
	return answer
}

const (
	eventText = `document.getElementById("event").textContent`
	stateText = `document.getElementById("state").textContent`
)

// The page works, says nothing on the console, and fits, wherever it is read.
func TestInABrowser(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	p, show := open(t)
	f := lostUpdate(t)
	for _, look := range []struct {
		width           int
		colours, medium string
	}{{1280, "light", "screen"}, {1280, "dark", "screen"}, {768, "light", "screen"}, {360, "dark", "screen"}, {800, "light", "print"}} {
		t.Run(fmt.Sprintln(look.width, look.colours, look.medium), func(t *testing.T) {
			require.NoError(t, p.Look(look.width, 900, look.colours, look.medium))
			show(f)
			require.LessOrEqual(t, ask[int](t, p, `document.documentElement.scrollWidth`), look.width, "nothing is cut off")
			require.Len(t, reports.Story(f), ask[int](t, p, `document.querySelectorAll("#scroller svg .step").length`), "the diagram has each step")
			require.Equal(t, 3, ask[int](t, p, `[...document.querySelectorAll("svg .stage")].filter(e => e.getBBox().width > 0).length`), "and each stage")
			require.Positive(t, ask[float64](t, p, `document.querySelector("#scroller svg").getBoundingClientRect().height`))
			require.Empty(t, p.Complaints)
			require.NoError(t, p.Keep(*pictures, fmt.Sprintf("report-%d-%s-%s", look.width, look.colours, look.medium)))
		})
	}
}

func TestTheDiagramOpensWithAllStepsInView(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	p, show := open(t)
	const inView = `[...document.querySelectorAll("#scroller .step")].filter(e => {
		const step = e.getBoundingClientRect(), frame = document.getElementById("scroller").getBoundingClientRect();
		return frame.left <= step.left && step.right <= frame.right;
	}).length`
	f := longer(lostUpdate(t), 5)
	for _, width := range []int{1280, 600, 360} {
		require.NoError(t, p.Look(width, 900, "light", "screen"))
		show(f)
		require.Len(t, reports.Story(f), ask[int](t, p, inView), "%d pixels", width)
	}
}

// The slider, its keys and the sentences of the story lead to a moment, and everything is as it was then.
func TestTimeTravel(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	p, show := open(t)
	require.NoError(t, p.Look(1280, 900, "light", "screen"))
	show(lostUpdate(t))
	require.Contains(t, ask[string](t, p, eventText), "client B writes the counter of /lock = 1 (version 2)", "it begins where the contradiction is complete")
	require.Contains(t, ask[string](t, p, stateText), "1 (version 2)")

	require.NoError(t, p.Ask(`document.getElementById("moment").focus()`, nil))
	require.NoError(t, p.Press("PageUp"))
	require.Contains(t, ask[string](t, p, eventText), "client B is notified that it may have lost /lock")
	require.NotContains(t, ask[string](t, p, stateText), "1 (version 2)")
	before := ask[string](t, p, eventText)
	require.NoError(t, p.Press("ArrowLeft"))
	require.NotEqual(t, before, ask[string](t, p, eventText))

	require.NoError(t, p.Ask(`{const s = document.getElementById("moment"); s.value = 0; s.dispatchEvent(new Event("input"))}`, nil))
	require.Contains(t, ask[string](t, p, eventText), "server 1 starts")
	require.Contains(t, ask[string](t, p, stateText), "messages in flightnone")
	require.NoError(t, p.Ask(`show(data.stages[1][0])`, nil))
	require.Regexp(t, `server \d to server \d: \d+ bytes, due at`, ask[string](t, p, stateText), "the first commit is on its way")
	navigate(t, p, `document.querySelector(".story a").click()`)
	require.Contains(t, ask[string](t, p, eventText), "client B acquires /lock")
	require.Contains(t, ask[string](t, p, `document.getElementById("tree").textContent`), "ephemeral of client B")
	require.Empty(t, p.Complaints)
}

// navigate runs a statement that changes the fragment of the address, and waits until the page has followed it.
func navigate(t *testing.T, p *browser.Page, statement string) {
	t.Helper()
	require.NoError(t, p.Ask(`new Promise(done => { addEventListener("hashchange", () => done(true), { once: true }); `+statement+` })`, nil))
}

func TestAStepHasAnAddress(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	p, show := open(t)
	const stateInView = `["#scroller", "#event", "#state h3"].every(s => {
		const box = document.querySelector(s).getBoundingClientRect();
		return box.height > 0 && box.top >= 0 && box.bottom <= innerHeight;
	})`
	requireAt := func(hash, event string) {
		t.Helper()
		require.Equal(t, hash, ask[string](t, p, `location.hash`))
		require.Contains(t, ask[string](t, p, eventText), event)
		require.True(t, ask[bool](t, p, stateInView))
		require.Equal(t, "scroller", ask[string](t, p, `document.activeElement.id`))
	}
	for _, width := range []int{1280, 360} {
		require.NoError(t, p.Look(width, 800, "light", "screen"))
		show(lostUpdate(t))
		navigate(t, p, `document.querySelectorAll(".story a")[0].click()`)
		requireAt("#step-1", "client B acquires /lock")
		require.Equal(t, "client B", ask[string](t, p, `document.querySelector("#state h3").textContent`))
		navigate(t, p, `history.back()`)
		require.Equal(t, "#step-1", ask[string](t, p, `document.activeElement.hash`), "the focus returns to the link")

		navigate(t, p, `document.querySelectorAll(".story a")[0].click()`)
		navigate(t, p, `document.querySelectorAll(".story a")[1].click()`)
		require.NoError(t, p.Press("PageDown"))
		requireAt("#step-3", "step 3 of the timeline")
		require.NoError(t, p.Reload())
		requireAt("#step-3", "step 3 of the timeline")
		navigate(t, p, `history.back()`)
		requireAt("#step-1", "step 1 of the timeline")
		navigate(t, p, `location.hash = "#event-1"`)
		requireAt("#event-1", "server 1 starts")
		navigate(t, p, `location.hash = "#step-999"`)
		require.Contains(t, ask[string](t, p, eventText), "server 1 starts", "there is no such step")
	}
	require.Empty(t, p.Complaints)
}

func TestTheCommandsNameTheFolderOfACopy(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	f, dir := lostUpdate(t), filepath.Join(t.TempDir(), "it's a copy")
	f.Dir, f.MoreCommands = "lost-update", []reports.Detail{{Label: "As a test", Text: "go test -zoobreak.plan=lost-update/plan.json"}}
	require.NoError(t, os.Mkdir(dir, 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "report.html"), []byte(written(t, f)), 0o666))
	p := browser.For(t)
	require.NoError(t, p.Go("file://"+filepath.Join(dir, "report.html")))
	require.Equal(t, "zoobreak replay "+cmdline.Quote(dir), ask[string](t, p, `document.getElementById("command").textContent`))
	require.Contains(t, ask[string](t, p, `document.getElementById("reproduce").textContent`), "-zoobreak.plan="+cmdline.Quote(dir)+"/plan.json")
}

func TestThePlotKeepsItsSizeInANarrowWindow(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	p, show := open(t)
	f := lostUpdate(t)
	var err error
	f.Plot, err = plots.TimelineOf(f, plots.SVG)
	require.NoError(t, err)
	require.NoError(t, p.Look(360, 800, "light", "screen"))
	show(f)
	require.Greater(t, ask[float64](t, p, `(e => e.width / e.naturalWidth)(document.querySelector("img.timeline"))`), 0.85)
	require.NoError(t, p.Review(*pictures, "with-plot"))
}

// Who writes at 11 cannot know of the write at 7: its mark fades, and that at 1 does not.
func TestWhatCouldNotBeKnownFades(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	p, show := open(t)
	require.NoError(t, p.Look(1280, 900, "light", "screen"))
	show(lostUpdate(t))
	const covered = `(n => {
		const mark = [...document.querySelectorAll("svg .step")][n - 1].getBoundingClientRect(), x = (mark.left + mark.right) / 2, y = (mark.top + mark.bottom) / 2;
		return [...document.querySelectorAll("svg .beyond")].some(e => { const b = e.getBoundingClientRect(); return b.left < x && x < b.right && b.top < y && y < b.bottom; });
	})`
	require.False(t, ask[bool](t, p, covered+"(7)"), "nobody has asked for it")
	require.NoError(t, p.Ask(`document.getElementById("past").click()`, nil))
	require.True(t, ask[bool](t, p, covered+"(7)"))
	require.False(t, ask[bool](t, p, covered+"(1)"))
	require.NoError(t, p.Ask(`show(0)`, nil))
	require.False(t, ask[bool](t, p, covered+"(7)"), "of other events it is not known")
	require.Empty(t, p.Complaints)
}

func TestNothingOfAHistoryRuns(t *testing.T) {
	slowtest.EndToEnd(t)
	slowtest.Mark(t)
	p, show := open(t)
	for _, s := range []string{`<script>ran = 1</script>`, `</script><script>ran = 1</script>`, `<img src=x onerror="ran = 1">`, `"'><svg onload=ran=1>`, "a\x00\u202eb\n"} {
		show(calling(lostUpdate(t), s))
		require.NoError(t, p.Ask(`for (let i = 0; i < data.at.length; i += 20) show(i)`, nil))
		require.Equal(t, "undefined", ask[string](t, p, `typeof ran`))
		require.Empty(t, p.Complaints)
	}
}

func TestTwentyThousandEvents(t *testing.T) {
	slowtest.LongOnly(t, "it renders a long history")
	p, show := open(t)
	show(longer(lostUpdate(t), 101))
	require.GreaterOrEqual(t, ask[int](t, p, `data.at.length`), 20_000)
	before := ask[string](t, p, stateText)
	require.NoError(t, p.Ask(`{const s = document.getElementById("moment"); s.value = s.max; s.dispatchEvent(new Event("input"))}`, nil))
	require.NotEqual(t, before, ask[string](t, p, stateText))
	require.Empty(t, p.Complaints)
}
