package zoo

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/scenarios/search"
)

const opening = `# The zoo of bugs

Bugs that can be switched on in the servers, most of them ones that ZooKeeper or another implementation had, and what a hunt that
does not know which one it is looking for makes of them.

    zoobreak zoo --bug ack-before-sync
    zoobreak hunt handovers --bug ack-before-sync

The page is made by a test, from the table beside the code and from the results that %s has stored
(testdata/zoo.jsonl). **The rules**: nothing changes but the switch. Every bug is hunted in the same %d scenarios (%s), with the seeds that come
next. A finding counts if its plan has none without the switch. Every third bug is kept
out of the tuning of strategies: those have a star. The stars are fixed since 2026-12-25; before, they moved with each new bug.
The last ten scenarios were written when it was known which bugs hunts had missed, starred ones too;
watches, quotas and rolling-restart set up what one bug each cannot show without. A refuted fix is two other switches together, and is found by the easier.

*Runs* and *CPU* are to the first finding, of any rule: the median of several hunts, with the least and the most; - is a hunt
that found nothing within its budget. A bug is found if most hunts find it. *Wave* is how hard it was thought to be before any hunt; mistakes that ZooKeeper
never made count with the third. *Size* is the faults and the operations that are left of the first plan after shrinking. *Faster than uniform* is over the bugs that take
uniform 30 s or more; who misses one is taken to have found it at the end of its budget.

`

// elsewhere is what has no switch under its own name.
const elsewhere = `
## Without a switch of their own

| of ZooKeeper | here |
|---|---|
| ZOOKEEPER-5010 | no cause is known besides stale-saved-late and history-in-memory-first |
| a read that is stamped with a zxid taken behind it | reads-show-committed: nothing comes between a read and its stamp in one step |
`

// WritePage writes what is known of every bug.
func (all Results) WritePage(w io.Writer) error {
	var b strings.Builder
	var names []string
	for _, s := range Scenarios() {
		names = append(names, s.Name)
	}
	fmt.Fprintf(&b, opening, "`zoobreak zoo`", len(names), strings.Join(names, ", "))
	all.writeTotals(&b)
	all.writeWaves(&b)
	all.writeMatches(&b)
	all.writeMissed(&b)
	b.WriteString("\n## Each bug\n\n| bug | who had it | wave | found | runs | CPU s | rule | size |\n|---|---|---|---|---|---|---|---|\n")
	for _, i := range bugs.All() {
		all.writeBug(&b, i)
	}
	all.writeRecord(&b)
	b.WriteString(elsewhere)
	b.WriteString("\n## What they do\n\n")
	for _, i := range bugs.All() {
		fmt.Fprintf(&b, "- **%s**: %s.\n", i.Bug, i.Summary)
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (all Results) writeTotals(b *strings.Builder) {
	totals := all.Totals()
	if len(totals) == 0 {
		return
	}
	b.WriteString("| strategy | bugs | found | of those kept out of tuning | median CPU s | slowest | faster than uniform |\n|---|---|---|---|---|---|---|\n")
	for _, t := range totals {
		fmt.Fprintf(b, "| %s | %d | %d | %d of %d | %.2g | %.2g | %s |\n", t.Strategy, t.Bugs, t.Found, t.KeptFound, t.KeptBugs, t.MedianCPU, t.SlowestCPU, t.Speedup())
	}
	b.WriteString("\n")
}

// writeMatches shows what the speed-up of the portfolio is the mean of.
func (all Results) writeMatches(b *strings.Builder) {
	b.WriteString("\n## What is hard for uniform\n\n| bug | uniform, CPU s | portfolio | times as fast |\n|---|---|---|---|\n")
	for _, m := range all.matches(search.Portfolio, match.hard) {
		fmt.Fprintf(b, "| %s | %.3g | %.3g | %.1f |\n", starred(m.bug), m.uniform, m.other, m.uniform/m.other)
	}
	b.WriteString("\nThat is few, so here are easier ones as well. Hunts for different bugs share their seeds, so the intervals are rather too narrow.\n\n")
	b.WriteString("| CPU s of the slower of the two | the portfolio is so many times as fast | for starred bugs |\n|---|---|---|\n")
	for _, least := range []float64{0, 1, 5} {
		var every, kept Total
		slow := func(m match) bool { return max(m.uniform, m.other) >= least }
		every.compare(all.matches(search.Portfolio, slow))
		kept.compare(all.matches(search.Portfolio, func(m match) bool { return slow(m) && Kept(m.bug) }))
		fmt.Fprintf(b, "| %g or more | %s | %s |\n", least, every.Speedup(), kept.Speedup())
	}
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
		fmt.Fprintf(b, "| %s | %s | %d | not hunted | | | | |\n", starred(i.Bug), i.Jira, Wave(i.Bug))
		return
	}
	fmt.Fprintf(b, "| %s | %s | %d | %d of %d | %v | %v | %s | %s |\n", starred(i.Bug), i.Jira, Wave(i.Bug), r.Found(), len(r.Hunts), r.Runs(), r.Seconds(), r.Rules(), r.SizeText())
}

func ofPortfolio(r Result) bool { return r.Strategy == search.Portfolio }

// writeWaves sums up what the portfolio has made of each wave.
func (all Results) writeWaves(b *strings.Builder) {
	b.WriteString("| wave | bugs | found by the portfolio | median CPU s | slowest | median size |\n|---|---|---|---|---|---|\n")
	for wave := 1; wave <= len(waves)+1; wave++ {
		some := all.Where(func(r Result) bool { return ofPortfolio(r) && Wave(r.Bug) == wave })
		for _, t := range some.Totals() {
			fmt.Fprintf(b, "| %d | %d | %d | %.2g | %.3g | %d |\n", wave, t.Bugs, t.Found, t.MedianCPU, t.SlowestCPU, some.medianSize())
		}
	}
	fmt.Fprintf(b, "\nThe portfolio's hunts were %s.\n", all.Where(ofPortfolio).Speed())
}

// medianSize is that of the plans that were shrunk, in faults and operations; 0 if none was.
func (all Results) medianSize() int {
	var sizes []int
	for _, r := range all.Where(func(r Result) bool { return r.Size != nil }) {
		sizes = append(sizes, r.Size.Faults+r.Size.Ops)
	}
	if slices.Sort(sizes); len(sizes) == 0 {
		return 0
	}
	return sizes[len(sizes)/2]
}

func (all Results) writeMissed(b *strings.Builder) {
	b.WriteString("\n## What most hunts miss\n\nThe reasons come from reading the servers; that a bug does no harm is not proved.\n\n")
	b.WriteString("| bug | wave | CPU time of a hunt | runs that came to its line | why |\n|---|---|---|---|---|\n")
	for _, r := range all.Where(ofPortfolio).Where(Result.Missed) {
		why := recorded(r.Bug).missedBecause
		fmt.Fprintf(b, "| %s | %d | %v | %d | %s |\n", r.Bug, Wave(r.Bug), r.Budget, r.Reached(), why)
	}
}

func (all Results) writeRecord(b *strings.Builder) {
	b.WriteString("\n## Track record\n\nA test replays each *plan* at every commit, with the bug and without, and with up to 30 other draws of its latencies if its own no longer shows the bug; the link names the rule that must notice it.\n\n")
	b.WriteString("| bug | introduced | found by | last found by the bench | plan |\n|---|---|---|---|---|\n")
	for _, i := range bugs.All() {
		by, last, plan := "-", "-", "-"
		r, _ := all.best(i.Bug)
		if n := slices.IndexFunc(r.Hunts, func(h Hunt) bool { return h.Found }); n >= 0 {
			by, last = r.Hunts[n].By+" in "+r.Hunts[n].Scenario, fmt.Sprintf("%s, %.7s", r.Date, r.Commit)
		}
		if i.Found() {
			plan = fmt.Sprintf("[%s](../scenarios/testdata/bugs/%s.json)", i.Breaks, i.Bug)
		}
		since := recorded(i.Bug).since
		fmt.Fprintf(b, "| %s | %s | %s | %s | %s |\n", i.Bug, since, by, last, plan)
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
