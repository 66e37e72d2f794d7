package zoo

import (
	"fmt"
	"io"
	"strings"

	"github.com/zoobreak/zoobreak/hunt/search"
	"github.com/zoobreak/zoobreak/node/bugs"
)

const opening = `# The bug zoo

These bugs can be switched on in the servers. Most are bugs that ZooKeeper or another implementation had. The zoo measures how
quickly a hunt finds each without knowing which is on.

    zoobreak zoo --bug ack-before-sync
    zoobreak hunt handovers --bug ack-before-sync

A test generates this page from the results that %s stores in testdata/zoo.jsonl.

**Method.** Each bug has a switch that turns it on, and the hunts differ only in that switch. Every bug is hunted in the same %d scenarios (%s). A finding counts if its plan passes
without the switch. A third of the bugs, marked with a star, are held out from the tuning of strategies. A refuted-fix bug
reproduces an upstream patch that turned out to be wrong. It sets two switches, and is found through the easier one.

**This is not a blind test.** No scenario is there for one bug. But replication, api-wire and api-client draw, among much else,
faults and settings that aim at these bugs, starred ones included. Some [audits of the servers](scenarios.md#audits) aim at them too.

*Runs* and *CPU* are counted to the first finding of any rule. With several hunts per bug they are the median, with minimum and maximum,
and a bug is *found* if most hunts find it; - is a hunt that found nothing within its budget. *Wave* is the difficulty from 1 to 3, as
estimated before any hunt; bugs that ZooKeeper never had are in wave 3.

`

const savedPlans = `
## Saved plans

Plans for most of these bugs are in [scenarios/testdata/bugs](../../scenarios/testdata/bugs), each under the name of its bug.
At every commit, a test replays each plan with the bug and without it. If a plan no longer shows its bug, the test tries up to 30 other timing seeds.
[The stored results](../../testdata/zoo.jsonl) say which strategy and scenario found each bug.
`

// elsewhere lists the known bugs that other switches cover.
const elsewhere = `
## Bugs without their own switch

| in ZooKeeper | here |
|---|---|
| ZOOKEEPER-5010 | no cause is known besides stale-saved-late and history-in-memory-first |
| a read whose zxid is taken after the read | reads-show-committed: a read and its zxid are one atomic step |
`

// eachBugElsewhere stands in the manual for the rows of WritePage, which the stored results and a command already have.
const eachBugElsewhere = `[The stored results](../../testdata/zoo.jsonl) have the runs, the CPU time and the rule for each bug.
[The record](../../hunt/zoo/record.txt) has the stars.
`

// WritePage writes the results of every bug.
func (all Results) WritePage(w io.Writer) error {
	var rows strings.Builder
	rows.WriteString("| bug | reported as | wave | found | runs | CPU s | rule |\n|---|---|---|---|---|---|---|\n")
	for _, i := range bugs.All() {
		all.writeBug(&rows, i)
	}
	_, err := io.WriteString(w, all.page(rows.String()))
	return err
}

// page returns the page of the zoo, with eachBug as the text of the section "Each bug".
func (all Results) page(eachBug string) string {
	var b strings.Builder
	var names []string
	for _, s := range Scenarios() {
		names = append(names, s.Name)
	}
	fmt.Fprintf(&b, opening, "`zoobreak zoo --budget 60s --hunts 1 --results FILE`", len(names), strings.Join(names, ", "))
	all.writeTotals(&b)
	all.writeWaves(&b)
	all.writeMissed(&b)
	b.WriteString("\n## Each bug\n\n" + eachBug)
	b.WriteString(savedPlans)
	b.WriteString(elsewhere)
	b.WriteString("\n## What they do\n\n`zoobreak list bugs` describes each bug in one line, and `zoobreak explain BUG` shows step by step how it fails, and which rule must catch it.\n")
	return b.String()
}

func (all Results) writeTotals(b *strings.Builder) {
	totals := all.Totals()
	if len(totals) == 0 {
		return
	}
	b.WriteString("| strategy | bugs | found | of the held-out bugs | median CPU s | slowest |\n|---|---|---|---|---|---|\n")
	for _, t := range totals {
		fmt.Fprintf(b, "| %s | %d | %d | %d of %d | %.2g | %.2g |\n", t.Strategy, t.Bugs, t.Found, t.KeptFound, t.KeptBugs, t.MedianCPU, t.SlowestCPU)
	}
	b.WriteString("\n")
}

// starred is the name of a bug, with its star if it has one.
func starred(bug bugs.Bug) string {
	if Kept(bug) {
		return string(bug) + " *"
	}
	return string(bug)
}

// Speedup says how much faster a strategy is than uniform.
func (t Total) Speedup() string {
	if t.Faster == 0 {
		return "-"
	}
	return fmt.Sprintf("%.2g (%.2g to %.2g), %d bugs", t.Faster, t.FasterLeast, t.FasterMost, t.Compared)
}

// writeBug writes the row of a bug, with the results of the first strategy that has hunted it.
func (all Results) writeBug(b *strings.Builder, i bugs.Info) {
	r, ok := all.best(i.Bug)
	if !ok {
		fmt.Fprintf(b, "| %s | %s | %d | not hunted | | | |\n", starred(i.Bug), i.Jira, Wave(i.Bug))
		return
	}
	fmt.Fprintf(b, "| %s | %s | %d | %d of %d | %v | %v | %s |\n", starred(i.Bug), i.Jira, Wave(i.Bug), r.Found(), len(r.Hunts), r.Runs(), r.Seconds(), r.Rules())
}

func ofPortfolio(r Result) bool { return r.Strategy == search.Portfolio }

// writeWaves sums up what the portfolio has made of each wave.
func (all Results) writeWaves(b *strings.Builder) {
	b.WriteString("| wave | bugs | found by the portfolio | median CPU s | slowest |\n|---|---|---|---|---|\n")
	for wave := 1; wave <= len(waves)+1; wave++ {
		some := all.Where(func(r Result) bool { return ofPortfolio(r) && Wave(r.Bug) == wave })
		for _, t := range some.Totals() {
			fmt.Fprintf(b, "| %d | %d | %d | %.2g | %.3g |\n", wave, t.Bugs, t.Found, t.MedianCPU, t.SlowestCPU)
		}
	}
	fmt.Fprintf(b, "\nThe portfolio's hunts were %s.\n", all.Where(ofPortfolio).Speed())
}

func (all Results) writeMissed(b *strings.Builder) {
	b.WriteString("\n## Missed bugs\n\nThe reasons come from reading the servers; none is a proof that the bug is harmless.\n\n")
	b.WriteString("| bug | wave | CPU time of a hunt | runs that reached its switch | why |\n|---|---|---|---|---|\n")
	for _, r := range all.Where(ofPortfolio).Where(Result.Missed) {
		why := recorded(r.Bug).missedBecause
		fmt.Fprintf(b, "| %s | %d | %v | %d | %s |\n", r.Bug, Wave(r.Bug), r.Budget, r.Reached(), why)
	}
}

func (all Results) best(bug bugs.Bug) (Result, bool) {
	for _, name := range search.Names() {
		for _, r := range all {
			if r.Bug == bug && r.Strategy == name {
				return r, true
			}
		}
	}
	return Result{}, false
}

// Rules names those that noticed the bug first.
func (r Result) Rules() string {
	var rules []string
	for _, h := range r.Hunts {
		if h.Found && !strings.Contains(strings.Join(rules, ", ")+",", h.Rule+",") {
			rules = append(rules, h.Rule)
		}
	}
	return strings.Join(rules, ", ")
}

// SizeText says how small the first finding became.
func (r Result) SizeText() string {
	if r.Size == nil {
		return "-"
	}
	return fmt.Sprintf("%d + %d", r.Size.Faults, r.Size.Ops)
}
