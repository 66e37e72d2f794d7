package verdicts

import (
	"flag"
	"fmt"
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
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/testkit/slowtest"
	"github.com/zoobreak/zoobreak/scenarios"
)

var rewrite = flag.Bool("rewrite", false, "write the verdicts instead of comparing with them")

// copies is how many mutated copies of each run are checked. The golden files have the verdicts on all 20.
func copies() int {
	if *rewrite || slowtest.Long() {
		return 20
	}
	return slowtest.Sample(2, 5)
}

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

// compare checks the verdicts on all runs against a golden file.
func compare(t *testing.T, name string, judges func(run) []checkers.Checker) {
	t.Parallel()
	require.False(t, *rewrite && testing.Short(), "-rewrite needs all runs")
	var got strings.Builder
	for run := range recorded(t) {
		got.WriteString(judged(run, judges))
	}
	file := filepath.Join("testdata", name+".txt")
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(got.String()), 0o666))
	}
	golden, err := os.ReadFile(file)
	require.NoError(t, err)
	want, heading := slices.DeleteFunc(strings.SplitAfter(string(golden), "\n"), ofSkippedCopy), ""
	for i, line := range slices.Collect(strings.Lines(got.String())) {
		if line[0] != '\t' {
			heading = line
		}
		require.Equal(t, want[i], line, "%s, under %sIf the change is intended: go test ./checkers/verdicts -rewrite", file, heading)
	}
	require.True(t, got.String() == strings.Join(want, "") || testing.Short(), "%s has verdicts on runs that no longer exist", file)
}

// ofSkippedCopy reports whether a line of a golden file is about a copy that is not checked this time.
func ofSkippedCopy(line string) bool {
	var n int
	_, err := fmt.Sscanf(line, "\tcopy %d:", &n)
	return err == nil && n > copies()
}

// judged lists each checker's verdict on a run and its findings, then how the verdict on each mutated copy differs.
// It leaves out checkers that have nothing to examine in the run.
func judged(run run, judges func(run) []checkers.Checker) string {
	courts := []func(checkers.Checker) outcome.Check{checkers.Court(run.log)}
	var out strings.Builder
	for _, c := range judges(run) {
		original := courts[0](c)
		if original.Verdict == outcome.Vacuous {
			continue
		}
		threats := 0
		for _, n := range original.Threats {
			threats += n
		}
		fmt.Fprintf(&out, "%s, %s: %s (%d examined, %d threats)\n", run.name, c.Name(), original.Verdict, original.Examined, threats)
		was := findings(original)
		for _, f := range was {
			fmt.Fprintf(&out, "\t%s\n", f)
		}
		for n := 1; n <= copies(); n++ {
			if n == len(courts) {
				courts = append(courts, checkers.Court(changed(run.log, rng.New(uint64(n)).Of(run.name))))
			}
			mutated := courts[n](c)
			is := findings(mutated)
			if diff := missing(" +", is, was) + missing(" -", was, is); diff != "" || mutated.Verdict != original.Verdict {
				fmt.Fprintf(&out, "\tcopy %d: %s%s\n", n, mutated.Verdict, diff)
			}
		}
	}
	return out.String()
}

// findings are the signature (which begins with the rule), class and positions of each finding. Messages are
// left out, so that rewording one changes no golden file.
func findings(c outcome.Check) (all []string) {
	for _, f := range c.Findings {
		all = append(all, fmt.Sprintf("%s (%s) %v", f.Signature, f.Class, f.Evidence))
	}
	return all
}

// missing lists, each after the sign, the findings of a that b lacks.
func missing(sign string, a, b []string) (list string) {
	for _, f := range a {
		if !slices.Contains(b, f) {
			list += sign + f
		}
	}
	return list
}
