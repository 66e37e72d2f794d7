package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/zoobreak/zoobreak/internal/printable"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/catalogue"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// lessons are the mistakes that a hunt shows to who asks for nothing in particular: of each family of recipes one that
// breaks soon.
var lessons = []string{"B01", "B08", "B09", "B14", "B32", "B60"}

// lessonSeeds is far more than any of them takes.
const lessonSeeds = 100

// tours reports whether somebody wants to see what there is: nothing says what to hunt, or for which program.
func tours(c *cobra.Command, args []string) bool {
	return len(args) == 0 && !slices.ContainsFunc([]string{"for", "bug", "schedule", "shard", "strategy", "result", "junit", "json"}, c.Flags().Changed)
}

// foretaste tells one lost update, on the stock runtime, so that who has just waited for one build has something to read
// during the next. If that fails nothing is lost: the hunt behind it finds the same, or says what is wrong.
func foretaste(c *cobra.Command, lock []*scenarios.Scenario, dir string) {
	pool, err := newPool(1)
	if err != nil {
		return
	}
	defer pool.Close()
	p := &printer{c: c, out: c.OutOrStdout(), dir: dir, started: time.Now()}
	printable.Fprintf(p.out, "a first look at %s: %s\n", lock[0].Name, lock[0].Summary)
	campaign.Hunt(context.Background(), campaign.Config{
		Scenarios: lock, From: 1, To: lessonSeeds, Wanted: "ME-effect",
		Confirm: confirmations, Shrink: shrinkRuns, Pool: pool, Listen: campaign.Listener{Finding: p.finding},
	})
	fmt.Fprintln(p.out)
}

// teach hunts each of the lessons until it shows what it is known to break. It says nothing of a library, so it is no
// part of the hunt before it, and adds nothing to what that has counted.
func (p *printer) teach(ctx context.Context, pool *worker.Pool) (taught group, err error) {
	taught = group{title: "planted for teaching", failing: map[string]int{}}
	pairs := catalogue.Pairs()
	printable.Fprintf(p.out, "\nplanted for teaching: %d of the %d mistakes that everybody makes at first\n", len(lessons), len(pairs))
	for _, m := range pairs {
		if !slices.Contains(lessons, m.ID) || ctx.Err() != nil {
			continue
		}
		s, found, err := campaign.Hunt(ctx, campaign.Config{
			Scenarios: []*scenarios.Scenario{m.Naive}, From: 1, To: lessonSeeds, Wanted: m.Rule,
			Confirm: confirmations, Shrink: shrinkRuns, Pool: pool, Listen: campaign.Listener{Finding: p.lesson(m)},
		})
		if err != nil {
			return taught, err
		}
		taught.found = append(taught.found, told(found)...)
		maps.Copy(taught.failing, s.Failing)
	}
	return taught, nil
}

// lesson saves and tells what a mistake led to, and the way around it. The story is in the report.
func (p *printer) lesson(m catalogue.Pair) func(campaign.Found) error {
	return func(f campaign.Found) error {
		_, err := saveFound(f, p.dir)
		size := f.Plan.Size()
		printable.Fprintf(p.out, "\n%s, %s: seed %s, shrunk to %s and %s\n", m.ID, m.Name, f.Seed, count(size.Faults, "fault"), count(size.Ops, "operation"))
		printable.Fprintf(p.out, "  %s [%s]: %s\n  Instead: %s\n", f.Finding.Rule, f.Finding.Class, f.Finding.Message, m.Fix)
		return err
	}
}
