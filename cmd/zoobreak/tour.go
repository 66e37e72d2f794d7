package main

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/hunt"
	"github.com/zoobreak/zoobreak/hunt/regression"
	"github.com/zoobreak/zoobreak/hunt/worker"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// lessons are the mistakes that a hunt shows to who asks for nothing in particular: of each family of recipes one that
// breaks soon.
var lessons = []string{"B01", "B08", "B09", "B14", "B32", "B60"}

// tourLegend defines the words of the output that a first-time user has not met.
const tourLegend = `signature: identifies a kind of failure by a rule's id and the case; "explain ID" describes the rule
shrunk to: what is left of the failing plan, a run's faults and operations, after removing all that the failure does not need
zb1:...: a whole plan in one line, which "replay" accepts in place of a directory
`

// lessonSeeds is far more than any of them takes.
const lessonSeeds = 100

// tours reports whether somebody wants to see what there is: nothing says what to hunt, or for which program.
func tours(c *cobra.Command, args []string) bool {
	return len(args) == 0 && !slices.ContainsFunc([]string{"for", "bug", "schedule", "shard", "strategy", "result", "junit", "json"}, c.Flags().Changed)
}

// previewedEnv tells the tier B copy that a finding was already printed in full.
const previewedEnv = "ZOOBREAK_PREVIEWED"

// foretaste prints one lost update from tier A, so that the user has something to read during the second build. It is saved
// apart, because the hunt that follows saves the same finding with a tier B plan. If it fails, that hunt says why.
func foretaste(c *cobra.Command, lock []*scenarios.Scenario, dir string) {
	pool, err := newPool(1)
	if err != nil {
		return
	}
	defer pool.Close()
	p := &printer{c: c, out: c.OutOrStdout(), dir: filepath.Join(dir, "preview"), started: time.Now()}
	printable.Fprintf(p.out, "previewing %s on the stock Go runtime: %s\n", lock[0].Name, lock[0].Summary)
	hunt.Hunt(context.Background(), hunt.Config{
		Scenarios: lock, From: 1, To: lessonSeeds, Wanted: "ME-effect",
		Confirm: defaults.Confirmations, Shrink: regression.HuntCommand.Shrink, Pool: pool, Listen: hunt.Listener{Finding: p.finding},
	})
	fmt.Fprintln(p.out)
	if p.inFull {
		os.Setenv(previewedEnv, "true")
	}
}

// teach hunts each of the lessons until it shows what it is known to break. It says nothing of a library, so it is no
// part of the hunt before it, and adds nothing to what that has counted.
func (p *printer) teach(ctx context.Context, pool *worker.Pool) (taught group, err error) {
	taught = group{title: "naive recipes, written to fail", failing: map[string]int{}}
	pairs := catalogue.Pairs()
	p.clearProgress()
	printable.Fprintf(p.out, "\nhunting %d of the %d naive recipes: locks, queues and the like, each with a well-known bug\n", len(lessons), len(pairs))
	for _, m := range pairs {
		if !slices.Contains(lessons, m.ID) || ctx.Err() != nil {
			continue
		}
		s, found, err := hunt.Hunt(ctx, hunt.Config{
			Scenarios: []*scenarios.Scenario{m.Naive}, From: 1, To: lessonSeeds, Wanted: m.Rule,
			Confirm: defaults.Confirmations, Shrink: regression.HuntCommand.Shrink, Pool: pool, Listen: hunt.Listener{Finding: p.lesson(m)},
		})
		if err != nil {
			return taught, err
		}
		taught.found = append(taught.found, told(found)...)
		maps.Copy(taught.failing, s.Failing)
	}
	return taught, nil
}

// lesson saves the finding of a naive recipe and, under -v, prints it with its fix. The timeline is in the report.
func (p *printer) lesson(m catalogue.Pair) func(hunt.Found) error {
	return func(f hunt.Found) error {
		_, err := p.saved.publish(f, p.dir, true)
		if !p.verbose {
			return err
		}
		size := f.Plan.Size()
		printable.Fprintf(p.out, "\n%s, %s: seed %s, shrunk to %s and %s\n", m.ID, m.Name, f.Seed, count(size.Faults, "fault"), count(size.Ops, "operation"))
		printable.Fprintf(p.out, "  %s: %s\n  Fix: %s\n", reports.Finding{Record: reports.Record{Finding: f.Finding}}.Label(), f.Finding.Message, m.Fix)
		return err
	}
}
