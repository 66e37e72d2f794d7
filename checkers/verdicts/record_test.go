package verdicts

import (
	"archive/zip"
	"flag"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/library"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

var record = flag.Bool("record", false, "record the runs anew, from the plans of what was found; then -rewrite")

const archive = "testdata/runs.zip"

// right is how many runs are kept of each scenario in which nothing is wrong.
const right = 2

// few is how many runs a short test looks at.
const few = 5

type run struct {
	name     string
	scenario *scenarios.Scenario
	log      *history.Log
}

// recorded yields the runs of the archive. All tests share their histories, and must not change them.
func recorded(t *testing.T) iter.Seq[run] {
	return func(yield func(run) bool) {
		files, err := archived()
		require.NoError(t, err)
		for _, f := range files {
			scenario, name, _ := strings.Cut(f.path, "/")
			if !yield(run{name, byName(t, scenario), f.log}) {
				return
			}
		}
	}
}

type archivedFile struct {
	path string
	log  *history.Log
}

// archived decodes the archive once, because that takes longer than most checkers do.
var archived = sync.OnceValues(func() ([]archivedFile, error) { return readArchive(archive) })

func readArchive(name string) (all []archivedFile, err error) {
	z, err := zip.OpenReader(name)
	if err != nil {
		return nil, err
	}
	defer z.Close()
	for i, f := range z.File {
		if testing.Short() && i == few {
			break
		}
		lines, err := f.Open()
		if err != nil {
			return nil, err
		}
		l, err := history.ReadLines(lines)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Name, err)
		}
		all = append(all, archivedFile{f.Name, l})
	}
	return all, nil
}

// What is judged is evidence that a run could have left.
func TestRuns(t *testing.T) {
	if *record {
		recordAll(t)
	}
	names := map[string]bool{}
	for run := range recorded(t) {
		require.False(t, names[run.name], run.name)
		require.NoError(t, run.log.Validate(), run.name)
		names[run.name] = true
	}
	require.NotEmpty(t, names)
}

// recordAll runs what breaks something: each naive recipe, and each bug that servers can have; and some that are right, with calls and
// packets of every kind, each recipe, and what a judge once took for wrong.
func recordAll(t *testing.T) {
	file, err := os.Create(archive)
	require.NoError(t, err)
	z := zip.NewWriter(file)
	keep := func(name string, s *scenarios.Scenario, p *scenarios.Plan) {
		out, _ := scenarios.Run(s, p, scenarios.Options{History: true})
		w, err := z.Create(p.Scenario + "/" + name)
		require.NoError(t, err)
		require.NoError(t, out.History.WriteLines(w))
	}
	for _, pair := range catalogue.Pairs() {
		keep(pair.ID, pair.Naive, saved(t, "catalogue/testdata/naive", pair.ID))
	}
	for name, p := range allSaved(t, "testdata/bugs") {
		keep(name, byName(t, p.Scenario), p)
	}
	for _, s := range []*scenarios.Scenario{scenarios.Calls(), scenarios.Wire(), library.WireReconfig(), scenarios.Servers(), scenarios.Reconfig()} {
		for seed := uint64(1); seed <= right; seed++ {
			keep(fmt.Sprint(s.Name, "-", seed), s, s.Draw(seed))
		}
	}
	for _, dir := range []string{"opinion/testdata/found", "catalogue/testdata/found"} {
		for name, p := range allSaved(t, dir) {
			keep(name, byName(t, p.Scenario), p)
		}
	}
	for _, s := range catalogue.Recipes() {
		keep(s.Name, s, troubled(s))
	}
	require.NoError(t, z.Close())
	require.NoError(t, file.Close())
}

// troubled is a short plan in which answers are lost, a session ends and a program dies: all that a rule must excuse.
func troubled(s *scenarios.Scenario) *scenarios.Plan {
	p := s.Draw(1)
	p.Duration = 9e9
	p.Ops = slices.DeleteFunc(p.Ops, func(op workloads.Op) bool { return op.At > 6e9 })
	p.Faults = []fault.Clause{
		{Kind: fault.Reset, Who: fault.Client(1), At: 1e9, On: fault.OnCommitted, Nth: 2},
		{Kind: fault.Cut, Who: fault.Client(2), At: 2e9, For: 5e9, On: fault.OnCommitted, Nth: 2},
		{Kind: fault.Kill, Who: fault.Client(3), At: 3e9, For: 5e8, On: fault.OnCommitted, Nth: 2},
	}
	return p
}

// allSaved are the plans of a directory, by name.
func allSaved(t *testing.T, dir string) iter.Seq2[string, *scenarios.Plan] {
	files, err := os.ReadDir(filepath.Join("../../scenarios", dir))
	require.NoError(t, err)
	return func(yield func(string, *scenarios.Plan) bool) {
		for _, f := range files {
			if name := strings.TrimSuffix(f.Name(), ".json"); !yield(name, saved(t, dir, name)) {
				return
			}
		}
	}
}

func saved(t *testing.T, dir, name string) *scenarios.Plan {
	text, err := os.ReadFile(filepath.Join("../../scenarios", dir, name+".json"))
	require.NoError(t, err)
	p, err := scenarios.ParsePlan(text)
	require.NoError(t, err)
	return p
}

// byName returns a scenario in which something is wrong, or nothing.
func byName(t *testing.T, name string) *scenarios.Scenario {
	short, calm := strings.CutSuffix(name, "-calm")
	all := known()
	i := slices.IndexFunc(all, func(s *scenarios.Scenario) bool { return s.Name == short })
	require.GreaterOrEqual(t, i, 0, name)
	if calm {
		return all[i].WithoutFaults()
	}
	return all[i]
}

var known = sync.OnceValue(func() []*scenarios.Scenario {
	all := []*scenarios.Scenario{
		scenarios.Calls(), scenarios.Servers(), library.ServersCore(), library.Observers(), library.Handovers(), library.Damage(), scenarios.Wire(), library.Edges(), scenarios.Reconfig(), library.WireReconfig(),
	}
	return slices.Concat(all, library.Phases(), library.Overloads(), catalogue.All())
})
