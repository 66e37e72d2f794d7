package page_test

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/causality"
	"github.com/zoobreak/zoobreak/reports/page"
	"github.com/zoobreak/zoobreak/wire"
)

var rewrite = flag.Bool("rewrite", false, "write the golden files instead of comparing with them")

// lostUpdate is a finding as a hunt has left it.
func lostUpdate(t testing.TB) reports.Finding {
	f, err := hunt.Open(filepath.Join("testdata", "lost-update"))
	require.NoError(t, err)
	f.Command = "zoobreak replay lost-update"
	f.Analysis = &reports.Analysis{Alone: reports.Share{Shown: 40, Of: 40}, Cone: causality.ConeOf(f), Runs: 40}
	f.Explained = []reports.Explanation{{
		Title: "mistake B13, a lock without a fencing token", Text: []string{"The idea: who holds the lock is alone.", "\tDIR  a container" + strings.Repeat(", or what else there may be", 9)},
		Steps: []string{"A stands still.", "B writes."}, Details: []reports.Detail{{Label: "Instead", Text: "send the token with each write"}},
		Fix: "--- naive.go\n+++ recipe.go\n-write(value)\n+write(value, token)\n",
	}}
	return f
}

func written(t require.TestingT, f reports.Finding) string {
	var b bytes.Buffer
	require.NoError(t, page.Write(&b, f))
	return b.String()
}

func TestPage(t *testing.T) { requireGolden(t, "lost-update.html", written(t, lostUpdate(t))) }

// The golden file is the page without its style and its script, which are files of their own.
func requireGolden(t *testing.T, name, html string) {
	own := regexp.MustCompile(`(?s)(<style>|<script>).*?(</style>|</script>)|(?m-s)^<meta http-equiv.*$`)
	got, file := own.ReplaceAllString(html, "$1$2"), filepath.Join("testdata", name)
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err, "run the test with -rewrite to make the golden file")
	require.Equal(t, string(want), got)
}

func TestTheSameFindingGivesTheSameBytes(t *testing.T) {
	first := written(t, lostUpdate(t))
	for range 10 {
		require.Equal(t, first, written(t, lostUpdate(t)))
	}
	require.Less(t, len(first), 1<<20)
	require.NotRegexp(t, `(src|href)="[^#]`, first, "the page needs nothing from elsewhere")
}

// calling puts s wherever the program under test, or a file, may have a text.
func calling(f reports.Finding, s string) reports.Finding {
	for i := range f.Outcome.History.Ops {
		op := &f.Outcome.History.Ops[i]
		op.Name, op.Error, op.Text = s, s, s
		if op.Path != "" {
			op.Path = wire.Path(s)
		}
	}
	for i := range f.Outcome.History.Facts {
		f.Outcome.History.Facts[i].Note = s
	}
	for i := range f.Outcome.Checks {
		f.Outcome.Checks[i].Name, f.Outcome.Checks[i].Reason = s, s
	}
	f.Title, f.Program, f.Command, f.Versions, f.Notes = s, s, s, s, []string{s}
	f.Finding.Message, f.Finding.Quote, f.Finding.Rule, f.Finding.Signature = s, s, s, s
	f.Outcome.Seed, f.Outcome.Digest, f.Outcome.Faults[0].Clause = s, s, s
	f.Analysis = &reports.Analysis{Cone: &reports.Cone{Pasts: []reports.Past{{Text: s, Unaware: []string{s}, Hosts: []reports.Reach{{Host: s}}}}}}
	f.Explained = []reports.Explanation{{Title: s, Text: []string{s, "\t" + s}, Steps: []string{s}, StepsOf: s, Details: []reports.Detail{{Label: s, Text: s}}, Fix: strings.ReplaceAll(s, "\n", "")}}
	return f
}

// tag is the beginning of an element, or of the end of one.
var tag = regexp.MustCompile(`</?[a-zA-Z!][^>]*>`)

// Whatever is in a history, the page has the elements that it would have anyway.
func TestAnyTextStaysText(t *testing.T) {
	slowtest.RapidChecks(t, 30)
	elements := func(s string) []string {
		f := calling(lostUpdate(t), s)
		return tag.FindAllString(strings.ReplaceAll(written(t, f), "<pre>{", "<pre>"), -1)
	}
	want := elements("x")
	rapid.Check(t, func(t *rapid.T) {
		s := "x" + rapid.OneOf(rapid.String(), rapid.SampledFrom([]string{
			`<script>alert(1)</script>`, `</script><script>alert(1)</script>`, `"><img src=x onerror=alert(1)>`, `' onclick='alert(1)`, `<!--`, `]]>`, `{{.F}}`, "\x00", "\u202e",
		})).Draw(t, "text")
		require.Equal(t, want, elements(s))
	})
	require.NotContains(t, written(t, calling(lostUpdate(t), "a\u202eb\x00c")), "\u202e", "nothing turns the direction of writing")
}

func TestFaultsDoNotHideEachOther(t *testing.T) {
	f := lostUpdate(t)
	require.NotContains(t, written(t, f), `"row":`)
	first := &f.Outcome.History.Facts[0]
	*first = history.Fact{Seq: first.Seq, Kind: history.FaultOn, Note: "at 0s for 1m0s isolate server 1"}
	require.Contains(t, written(t, f), `"row":1`)
}

// aCampaign has something in each part, and s wherever a file may have a text.
func aCampaign(s string) *reports.Campaign {
	found := reports.Entry{ID: s, Scenario: s, Seed: s, Rate: reports.Share{Shown: 3, Of: 100}, Replayed: reports.Share{Shown: 19, Of: 20}, Dir: s}
	found.Finding.Rule, found.Finding.Message, found.Needs = s, s, []reports.Need{reports.Need(s), reports.NeedsUpgrade}
	absent := found
	absent.Absent = true
	return &reports.Campaign{
		Scenarios: []string{s}, Bugs: []string{s}, Strategy: s, Runs: 100, Verdicts: map[string]int{s: 97, "fail": 3}, Doubts: []string{s},
		Pass:     &reports.Pass{Headline: s, Seen: []string{s}, Checked: []string{s}, Allowed: []string{s}, NotChecked: []string{s}, NotTested: []string{s}, Notes: []string{s}},
		Card:     reports.Table{Head: []string{s}, Rows: [][]string{{"FOUND " + s}}, Notes: []string{s}},
		Findings: []reports.Entry{found, absent}, Planted: []reports.Entry{found}, Faults: map[string]outcome.Totals{s: {Armed: 4, Fired: 3, Mattered: 2, Refused: 1}},
		Properties: []reports.Property{{Rule: s, Standing: reports.Failed, Runs: 100, Threatened: 9, Broken: 3}, {Rule: s, Threat: s, Standing: reports.NeverThreatened}},
		Coverage:   reports.Coverage{Marks: map[string]int{s: 0, "reached": 5}, States: 40, Sampled: 7, LastNew: 6},
		Strategies: []reports.Strategy{{Name: s, Failing: found.Rate, WallNS: 2e9}}, Slowest: []reports.SlowRun{{Scenario: s, Seed: s, Verdict: s, WallNS: 5e7}},
	}
}

func TestOverview(t *testing.T) {
	var b bytes.Buffer
	require.NoError(t, page.Overview(&b, aCampaign("name"), page.Plots{SVG: map[string][]byte{"recovery": []byte("<svg></svg>")}}))
	requireGolden(t, "campaign.html", b.String())
	b.Reset()
	require.NoError(t, page.Overview(&b, aCampaign("//host/\"></pre><script>\u202e"), page.Plots{}))
	require.NotRegexp(t, "<script|\u202e|href=\"[^#.]|<figure", b.String())
}
