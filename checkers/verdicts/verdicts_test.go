package verdicts

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/invariants"
	"github.com/zoobreak/zoobreak/checkers/linear"
	"github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/checkers/registers"
	"github.com/zoobreak/zoobreak/checkers/witness"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/rng"
	"github.com/zoobreak/zoobreak/scenarios"
)

var rewrite = flag.Bool("rewrite", false, "write the verdicts instead of comparing with them")

// copies is how many changed copies of each run are judged.
const copies = 20

// budget is how many steps a model may search for an order.
const budget = 2_000

// The verdicts are in parts, so that one checker can be tried alone. After a change that is meant: -rewrite, and look at the
// difference.
func TestVerdictsOfTheWitness(t *testing.T) {
	compare(t, "witness", func(r run) []checkers.Checker {
		if len(r.log.Frames) > 0 { // raw clients use a number for several requests, which no library does
			return nil
		}
		w := witness.New(witness.Config{SessionTimeout: r.scenario.Session, Tick: scenarios.Tick, Aged: r.scenario.OldNodes, Behind: r.scenario.Session, Sweep: time.Second})
		return []checkers.Checker{w, ofClients{w}}
	})
}

// ofClients is a checker that is not told what servers say.
type ofClients struct{ checkers.Checker }

func (c ofClients) Name() string { return c.Checker.Name() + " of clients" }

func (c ofClients) Check(l *history.Log) outcome.Check {
	return c.Checker.Check(&history.Log{Ops: l.Ops, Facts: slices.DeleteFunc(slices.Clone(l.Facts), func(f history.Fact) bool { return f.Client == 0 })})
}

func TestVerdictsOnTheService(t *testing.T) {
	compare(t, "service", func(run) []checkers.Checker {
		return slices.DeleteFunc(checkers.All(), func(c checkers.Checker) bool { return c.Name() == "replies" })
	})
}

func TestVerdictsOnReplies(t *testing.T) {
	compare(t, "replies", func(r run) []checkers.Checker {
		return slices.DeleteFunc(slices.Clone(r.scenario.Checkers), func(c checkers.Checker) bool { return c.Name() != "replies" })
	})
}

func TestVerdictsOnRecipes(t *testing.T) {
	compare(t, "recipes", func(run) []checkers.Checker { return recipes.All() })
}

func TestVerdictsOfModels(t *testing.T) {
	compare(t, "models", func(run) []checkers.Checker {
		all := append(linear.All(), linear.HandedLock(), registers.Model())
		for i, c := range all {
			if m, searches := c.(interface {
				Within(steps int) checkers.Checker
			}); searches {
				all[i] = m.Within(budget)
			}
		}
		return all
	})
}

func TestVerdictsOfInvariants(t *testing.T) {
	compare(t, "invariants", func(run) []checkers.Checker { return []checkers.Checker{monitor{}} })
}

// monitor lets the invariants see a run from its beginning.
type monitor struct{ checkers.Checker }

func (monitor) Name() string { return "invariants" }

func (monitor) Check(l *history.Log) outcome.Check {
	m := invariants.New(invariants.Majority(3))
	for i := range l.Facts {
		m.See(&l.Facts[i])
	}
	return m.Check()
}

// compare compares what checkers say with what they have said.
func compare(t *testing.T, name string, judges func(run) []checkers.Checker) {
	file := filepath.Join("testdata", name+".txt")
	if *rewrite {
		require.False(t, testing.Short(), "-rewrite needs all runs")
		var all strings.Builder
		for run := range recorded(t) {
			all.WriteString(judged(run, judges))
		}
		require.NoError(t, os.WriteFile(file, []byte(all.String()), 0o666))
		return
	}
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	rest := string(text)
	for run := range recorded(t) { // one by one, so that the first difference ends it
		is := judged(run, judges)
		was := rest[:min(len(is), len(rest))]
		require.Equal(t, was, is, "another verdict than before: if that is meant, go test ./checkers/verdicts -rewrite")
		rest = rest[len(is):]
	}
	require.True(t, rest == "" || testing.Short(), "verdicts of runs that are not there: %s", rest)
}

// judged is what checkers say of a run, a line for each. Who finds nothing to look at is not asked about its copies.
func judged(run run, judges func(run) []checkers.Checker) string {
	court := checkers.Court(run.log)
	asked := slices.DeleteFunc(judges(run), func(c checkers.Checker) bool { return court(c).Verdict == outcome.Vacuous })
	said := make([]verdicts, len(asked))
	for n := range copies + 1 {
		l := run.log
		if len(asked) == 0 {
			break
		}
		if n > 0 {
			l = changed(l, rng.New(uint64(n)).Of(run.name))
		}
		court := checkers.Court(l)
		for i, c := range asked {
			said[i].add(court(c))
		}
	}
	var lines strings.Builder
	for i, c := range asked {
		fmt.Fprintf(&lines, "%s, %s: %s\n", run.name, c.Name(), &said[i])
	}
	return lines.String()
}

// verdicts are those of one checker on a run and its copies: how many there are of each, how often each rule is broken,
// and a digest of every word.
type verdicts struct {
	counts map[string]int
	words  uint64
}

func (v *verdicts) add(c outcome.Check) {
	if v.counts == nil {
		v.counts = map[string]int{}
	}
	v.counts[c.Verdict.String()]++
	for _, f := range c.Findings {
		v.counts[f.Rule]++
	}
	words, err := json.Marshal(c)
	if err != nil {
		panic(err) // it is written into every report
	}
	v.words = rng.Mix(v.words, rng.HashBytes(words))
}

func (v *verdicts) String() string {
	var words []string
	for _, name := range slices.SortedFunc(maps.Keys(v.counts), func(a, b string) int { return cmp.Compare(strings.ToLower(a), strings.ToLower(b)) }) {
		words = append(words, fmt.Sprint(v.counts[name], " ", name))
	}
	return fmt.Sprintf("%s (%016x)", strings.Join(words, ", "), v.words)
}
