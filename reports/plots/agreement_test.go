package plots

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"io/fs"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/page"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/library"
)

var findings = flag.String("findings", "../../internal/repo/compat/testdata", "a folder with findings at any depth, whose views must agree")

func TestViewsOfSavedPlansAgree(t *testing.T) {
	slowtest.Mark(t)
	all := slices.Concat(library.All(), catalogue.All())
	for _, folder := range []string{"testdata/bugs", "catalogue/testdata/naive"} {
		files, err := filepath.Glob(filepath.Join("../../scenarios", folder, "*.json"))
		require.NoError(t, err)
		require.NotEmpty(t, files)
		for _, file := range files {
			t.Run(filepath.Base(file), func(t *testing.T) {
				plan, _, err := hunt.LoadPlan(file)
				require.NoError(t, err)
				s := all[slices.IndexFunc(all, func(s *scenarios.Scenario) bool { return s.Name == plan.Scenario })]
				out, _ := scenarios.Run(s, plan, scenarios.Options{History: true})
				for _, c := range out.Checks {
					require.False(t, c.Namesake, "%s is built in", c.Name)
				}
				f := reports.Finding{Outcome: out}
				if found := out.Findings(); len(found) > 0 {
					f.Finding = hunt.Telling(found)
				}
				require.Empty(t, viewsOf(t, f).disagreements())
			})
		}
	}
}

func TestViewsOfStoredFindingsAgree(t *testing.T) {
	slowtest.Mark(t)
	count := 0
	require.NoError(t, filepath.WalkDir(*findings, func(file string, e fs.DirEntry, err error) error {
		if err == nil && e.Name() == hunt.FindingFile {
			count++
			t.Run(filepath.Dir(file), func(t *testing.T) {
				f, err := hunt.Open(filepath.Dir(file))
				require.NoError(t, err)
				f.Decode()
				require.Empty(t, viewsOf(t, f).disagreements())
			})
		}
		return err
	}))
	require.Positive(t, count)
	t.Logf("%d findings", count)
}

func TestADisagreementIsNoticed(t *testing.T) {
	f, err := hunt.Open("../page/testdata/lost-update")
	require.NoError(t, err)
	require.Empty(t, viewsOf(t, f).disagreements())
	for want, spoil := range map[string]func(*views){
		"opens an event at":  func(v *views) { v.diagram.At[v.diagram.Story[0]]++ },
		"is on the lane of":  func(v *views) { v.diagram.Lane[v.diagram.Story[0]] = 0 },
		"is marked":          func(v *views) { v.diagram.Wrong = nil },
		"only in the plot":   func(v *views) { v.plot.chart.marks[0].to -= ms(1) },
		"not in the plot":    func(v *views) { v.plot.chart.faults = nil },
		"is pinned in a row": func(v *views) { v.plot.violation.steps[0].Place.Number++ },
	} {
		v := viewsOf(t, f)
		slices.SortStableFunc(v.plot.chart.marks, func(a, b mark) int { return len(b.name) - len(a.name) }) // holds first
		spoil(&v)
		require.Contains(t, strings.Join(v.disagreements(), "\n"), want)
	}
}

// views has the steps of the terminal, the data of the page's diagram, and the layout of the plot.
type views struct {
	finding reports.Finding
	steps   []reports.Step
	plot    TimelinePlot
	diagram struct {
		Words                           []string
		At                              []int64 // in microseconds
		Lanes, Lane, Text, Story, Wrong []int
		Bars                            []struct {
			Kind           string
			Lane, From, To int
		}
	}
}

var pageData = regexp.MustCompile(`(?s)<script type="application/json" id="data">(.*?)</script>`)

func viewsOf(t *testing.T, f reports.Finding) views {
	v := views{finding: f, steps: reports.Story(f), plot: NewTimeline(f)}
	var html bytes.Buffer
	require.NoError(t, page.Write(&html, f))
	require.NoError(t, json.Unmarshal(pageData.FindSubmatch(html.Bytes())[1], &v.diagram))
	require.Len(t, v.diagram.Story, len(v.steps))
	return v
}

func (v views) disagreements() []string {
	return slices.Concat(v.ofSteps(), v.ofPins(), v.ofBars())
}

func (v views) laneOfStep(i int) string {
	d := v.diagram
	return d.Words[d.Lanes[d.Lane[d.Story[i]]]]
}

func (v views) ofSteps() (all []string) {
	d := v.diagram
	for i, s := range v.steps {
		event, name := d.Story[i], fmt.Sprintf("step %d (%s %s)", i+1, s.At, s.Sentence())
		if text := d.Words[d.Text[event]]; d.At[event] != int64(s.At)/1000 || text != reports.Printable(s.Sentence()) {
			all = append(all, fmt.Sprintf("%s opens an event at %d us: %s", name, d.At[event], text))
		}
		if host := s.Actor.NameIn(v.finding.Outcome.History); (s.Actor.IsProcess() || s.Fault) && v.laneOfStep(i) != host {
			all = append(all, name+" is on the lane of "+v.laneOfStep(i))
		}
		if slices.Contains(d.Wrong, event) != s.Contradiction {
			all = append(all, name+" is marked in one view only")
		}
	}
	if !slices.IsSorted(d.At) {
		all = append(all, "the diagram goes back in time")
	}
	return all
}

func (v views) ofPins() (all []string) {
	for _, s := range v.plot.violation.steps {
		if row := s.Place.NameIn(v.finding.Outcome.History); row != v.laneOfStep(s.Number-1) || s.At != v.steps[s.Number-1].At {
			all = append(all, fmt.Sprintf("step %d is pinned in a row of its own: %s, at %s", s.Number, row, s.At))
		}
	}
	return all
}

// drawnBar is a bar of either view, in microseconds. One that lasts to the last event ends there.
type drawnBar struct {
	host, kind string
	from, to   int64
}

// The bars that both views draw: the plot's name for each class of the diagram, and for each of its own kinds.
var (
	barOfClass = map[string]string{"fault": "fault", "hold": "hold", "session": "session", "leading": "leading", "following": "running", "looking": "running"}
	barOfKind  = map[kind]string{belief: "hold", elected: "hold", session: "session", leading: "leading", running: "running"}
)

// ofBars compares the bars within the part of the run that the plot shows.
func (v views) ofBars() (all []string) {
	c, d := v.plot.chart, v.diagram
	if len(d.At) == 0 {
		return nil
	}
	micros := func(at clock.Instant) int64 { return min(int64(at)/1000, d.At[len(d.At)-1]) }
	hosts := make([]string, len(c.rows)) // the labels also have the versions
	for a, row := range c.rowOf {
		hosts[row] = shownUpTo(a.NameIn(v.finding.Outcome.History), 24)
	}
	var inPlot, inDiagram []drawnBar
	for _, m := range c.marks {
		if barOfKind[m.kind] != "" {
			inPlot = append(inPlot, drawnBar{hosts[m.row], barOfKind[m.kind], micros(m.from), micros(m.to)})
		}
	}
	for _, f := range c.faults {
		inPlot = append(inPlot, drawnBar{"faults", "fault", micros(clock.Instant(f.from*1e9 + 0.5)), micros(clock.Instant(f.to*1e9 + 0.5))})
	}
	for _, b := range d.Bars {
		x := drawnBar{shownUpTo(d.Words[d.Lanes[b.Lane]], 24), barOfClass[b.Kind], d.At[b.From], d.At[b.To]}
		inDiagram = append(inDiagram, x)
		hasRow := x.kind == "fault" || slices.Contains(hosts, x.host)
		if x.kind != "" && hasRow && c.axis.shows(float64(x.from+1)/1e6, float64(x.to)/1e6) && !slices.Contains(inPlot, x) {
			all = append(all, fmt.Sprintf("%v is not in the plot", x))
		}
	}
	for _, x := range inPlot {
		if !slices.Contains(inDiagram, x) {
			all = append(all, fmt.Sprintf("%v is only in the plot", x))
		}
	}
	return all
}
