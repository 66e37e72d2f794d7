package hunt

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/hunt/coverage"
	"github.com/zoobreak/zoobreak/hunt/internal/recovery"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/readset"
)

// Result is a campaign, or a shard of one, as data: what ran, seed by seed, and what was
// made of the findings. Everything that a hunt prints at its end follows from it, so that
// results can be merged and tell what one hunt would have told.
type Result struct {
	Program  Program
	Ranges   []Range // seeds that were to be run, in order, apart from each other
	Shards   []Shard // that are in it, in order, of a hunt for a time: that has no ranges
	Runs     []Run   // by seed, and of one seed by scenario
	Findings []Told  // in the same order, and of one run by signature
	Canary   *Canary // that was planted, if one was
	// Unseen counts the scenarios with passes from a snapshot that a hunt could not confirm without one.
	Unseen int
	// Warnings are those about the hunt as a whole. Each run has its own.
	Warnings []reports.Warning
	// Inputs are the scenarios and the project's files that its runs have read. Results merge only if they agree on those.
	Inputs readset.Portable
}

// Program is what must be equal for results to belong to one campaign.
type Program struct {
	Version   string         `json:"version"`  // of zoobreak
	Revision  string         `json:"revision"` // of its source
	Scenarios []string       `json:"scenarios"`
	Bugs      []string       `json:"bugs,omitempty"`
	Accept    []string       `json:"accept,omitempty"`
	Expects   []string       `json:"expects,omitempty"`  // rules that its scenarios are to break
	Strategy  string         `json:"strategy,omitempty"` // with one, seeds are numbers of runs, each of one scenario
	Start     string         `json:"start,omitempty"`    // of a strategy: which run has a number hangs on it
	Plans     string         `json:"plans,omitempty"`    // see Fingerprint
	Source    string         `json:"source,omitempty"`   // a digest of that of somebody's test
	Schedule  guest.Schedule `json:"schedule,omitzero"`

	ExpectedBy map[string][]string `json:"expected_by,omitempty"` // Expects, by scenario
	Scopes     Scopes              `json:"scopes,omitempty"`      // of Accept
	Strict     []string            `json:"strict,omitempty"`      // the scenarios with that setting
	Strict2    []string            `json:"strict_2,omitempty"`    // only in stored results; they are in Strict too
}

// Fingerprint tells scenarios of the same names apart, by their tiers and their first plans: a file
// may have been edited. Of somebody's test no plan is known here.
func Fingerprint(all ...*scenarios.Scenario) string {
	const plans = 8
	h := sha256.New()
	for _, s := range all {
		fmt.Fprintln(h, s.Tier())
		for seed := uint64(1); seed <= plans && s.Test == nil; seed++ {
			h.Write(s.Draw(seed).JSON())
		}
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:8])
}

// Range is seeds, both ends included.
type Range struct {
	From uint64 `json:"from"`
	To   uint64 `json:"to"`
}

// Run is what a campaign keeps of one seed of a scenario: the run that stands for it, with the findings and faults of its others.
type Run struct {
	Scenario  string                    `json:"scenario"`
	Seed      scenarios.Seed            `json:"seed"`
	Exact     bool                      `json:"exact"`
	Digest    string                    `json:"digest"`
	Verdict   outcome.Verdict           `json:"verdict"`
	Hardest   card.Class                `json:"hardest,omitempty"` // that happened in it
	Events    uint64                    `json:"events"`
	Ops       int                       `json:"ops"`
	VirtualNS int64                     `json:"virtual_ns"`
	WallNS    int64                     `json:"wall_ns"` // with Cost, the only thing that a repeat of an exact run may have different
	Examined  map[string]int            `json:"examined"`
	Threats   map[string]int            `json:"threats,omitempty"`
	Measured  map[string]outcome.Spread `json:"measured,omitempty"`
	Faults    map[string]outcome.Totals `json:"faults,omitempty"` // by kind
	Marks     map[string]int            `json:"marks,omitempty"`
	Outages   []recovery.Outage         `json:"outages,omitempty"`
	Seen      []Sight                   `json:"seen,omitempty"`

	// Ledger has the entries of all its runs, and Shared those of the observing runs that it has needed.
	Ledger []recorded.Entry `json:"ledger,omitempty"`
	Shared []sharedRun      `json:"shared,omitempty"`

	// Repeat is set if one of those has failed, and was judged as a run of this seed.
	Repeat *repeat[Run] `json:"repeat,omitempty"`
	// FurtherRuns is how many other runs of the seed were judged.
	FurtherRuns int `json:"further_runs,omitempty"`

	// Unexercised says that a run which fails would be vacuous without its findings. Accepting them does not make it count.
	Unexercised bool `json:"unexercised,omitempty"`

	// MissedDefaults are the kinds in Faults that did not fire, and that the user did not ask for.
	MissedDefaults []string `json:"missed_defaults,omitempty"`
	// Asked is the part of Faults that the user has asked for. It is nil if that is all of them.
	Asked map[string]outcome.Totals `json:"asked,omitzero"`
	// Patterns says how many faults of each pattern of the plan have fired.
	Patterns map[string]int `json:"patterns,omitempty"`
	// PatternFaults counts the faults of each pattern in all runs of the seed. Faults lacks those of further runs that did not fire.
	PatternFaults map[string]outcome.Totals `json:"pattern_faults,omitempty"`
	// Aimed is that of the outcome.
	Aimed map[string]map[string]int `json:"aimed,omitempty"`
	// Orders is that of the outcome.
	Orders recorded.Orders `json:"orders,omitempty"`
	// ThreadPoints is that of the outcome.
	ThreadPoints recorded.Points `json:"thread_points,omitempty"`
	// Writes is that of the outcome.
	Writes recorded.WriteSites `json:"writes,omitzero"`

	Undecided *Undecided `json:"undecided,omitempty"` // set if a limit of the simulator is why the verdict is unknown

	Declared outcome.Declared  `json:"declared,omitempty"`
	Recipes  *recorded.Recipes `json:"recipes,omitempty"`

	Endings outcome.Endings `json:"endings,omitempty"`

	Warnings []history.Warning `json:"warnings,omitempty"`

	Endangered []string `json:"endangered,omitempty"` // see card.Run
	Namesakes  []string `json:"namesakes,omitempty"`  // likewise

	By      string            `json:"by,omitempty"` // the strategy that asked for it
	Strikes []coverage.Strike `json:"strikes,omitempty"`
	States  []uint64          `json:"states,omitempty"` // of a sample of the runs
	Cost    trial.Cost        `json:"cost,omitzero"`
}

// accepted is the verdict of a run that breaks nothing but accepted rules.
const accepted = "accepted"

func (x *Run) verdict(accept []string) string {
	fails := func(f Sight) bool { return !f.acceptedBy(accept) }
	if x.Verdict == outcome.Fail && !slices.ContainsFunc(x.Seen, fails) {
		return accepted
	}
	return x.Verdict.String()
}

// Sight is a finding in one run.
type Sight struct {
	Signature string              `json:"signature"`
	Checker   string              `json:"checker"`
	Rule      string              `json:"rule"`
	Class     outcome.Class       `json:"class"`
	Follows   recorded.Origin     `json:"follows,omitzero"`
	Formerly  string              `json:"formerly,omitempty"`
	Aliases   recorded.Aliases    `json:"aliases,omitempty"`
	Warning   history.WarningKind `json:"warning,omitempty"`
	Defect    string              `json:"defect,omitempty"`
}

// Told is a finding that a hunt has told: the run in which it was first seen, and what
// shrinking made of that run's plan.
type Told struct {
	Scenario  string          `json:"scenario"`
	Seed      scenarios.Seed  `json:"seed"`
	Exact     bool            `json:"exact"`
	Processes bool            `json:"processes,omitempty"` // its guests are real processes
	Finding   outcome.Finding `json:"finding"`
	Plan      json.RawMessage `json:"plan"`
	Digest    string          `json:"digest"` // of the plan
	Size      scenarios.Size  `json:"size"`
	reports.Replays
	Mismatches int        `json:"mismatches"`
	Hardest    card.Class `json:"hardest,omitempty"` // that happens in what is left of it
	Dir        string     `json:"dir"`               // its directory, in that of the hunt
	Out        string     `json:"out,omitempty"`     // that of the hunt; in a file, seen from the file, so that both can be moved

	Shrinking []reports.ShrinkStep `json:"shrinking,omitempty"`
	Needs     []reports.Need       `json:"needs,omitempty"`
	// Variant counts the findings with its signature that its hunt has told before it.
	Variant int `json:"variant,omitempty"`
}

// repeats reports whether two hunts have told the same finding. The variants of one hunt differ.
func (f Told) repeats(other Told) bool {
	return keyOf(f.Finding) == keyOf(other.Finding) && (f.Finding.Defect != "" || f.Variant == other.Variant)
}

// Begin returns the result of a hunt that has run nothing yet.
func Begin(c Config, version, revision string) *Result {
	r := &Result{Program: Program{Version: version, Revision: revision, Bugs: c.Bugs, Accept: c.Accept, Strategy: c.Strategy, ExpectedBy: c.Expected}}
	for _, s := range c.Scenarios {
		r.Program.Scenarios = append(r.Program.Scenarios, s.Name)
		r.Program.Expects = append(r.Program.Expects, c.Expected[s.Name]...)
	}
	r.Program.Strict, r.Program.Scopes = c.strictOnes(), c.Scopes
	r.Program.Plans, r.Program.Schedule = Fingerprint(c.Scenarios...), c.Schedule
	if c.Strategy != "" {
		r.Program.Start = fmt.Sprintf("seed %d, split by %d", c.From, max(c.Shard.Of, 1))
	}
	if c.For == 0 && c.Only == nil {
		r.Ranges = []Range{{c.From, c.To}}
	}
	if c.For > 0 && c.Shard.Of > 0 {
		r.Shards = []Shard{c.Shard}
	}
	return r
}

// Add adds a run.
func (r *Result) Add(x Run) { r.Runs = append(r.Runs, x) }

// End adds what only the summary of the hunt has. Call it after the last Tell.
func (r *Result) End(s Summary) {
	r.Canary, r.Warnings, r.Unseen = s.Canary, joinWarnings(s.warningsOfHunt(), s.silenced), s.Mismatches
	for _, f := range r.Findings {
		r.Unseen -= f.Mismatches
	}
	if s.Stopped == AtFinding && s.showsAllExpected() { // it needs no further seeds, so a merge must not miss them
		r.Ranges = nil
	}
}

// Tell adds a finding, which is saved under out.
func (r *Result) Tell(f Found, out string) {
	told := f.Told()
	told.Out = out
	r.Findings = append(r.Findings, told)
	r.sort()
}

// Told returns what a result keeps of the finding.
func (f *Found) Told() Told {
	of := f.profile()
	return Told{
		Scenario: f.Scenario.Name, Seed: f.Seed, Exact: of.Exact, Processes: of.Processes, Finding: f.Finding, Plan: compact(f.Plan.JSON()), Digest: f.Outcome.Digest,
		Size: f.Plan.Size(), Replays: f.Replays, Mismatches: f.Mismatches,
		Hardest: card.Hardest(f.Outcome.History, f.Outcome), Dir: f.Name(), Shrinking: f.Shrinking, Needs: f.Needs, Variant: f.Variant,
	}
}

// recordOf returns what a campaign keeps of a run.
func recordOf(j job, a trial.Answer) Run {
	out, of := a.Outcome, j.first.Of
	x := Run{
		Scenario: of.Name, Seed: j.seed, Exact: of.Exact, Digest: out.Digest, Verdict: out.Verdict, Hardest: a.Hardest,
		Events: out.Events, Ops: out.Ops, VirtualNS: out.VirtualNS, WallNS: out.WallNS,
		Examined: map[string]int{}, Threats: map[string]int{}, Measured: map[string]outcome.Spread{}, Faults: map[string]outcome.Totals{}, Marks: out.Marks, Outages: a.Outages,
		By: j.try.By, Strikes: a.Strikes, Cost: a.Cost, Undecided: undecidedOf(j, out), Endings: out.Endings,
	}
	x.Declared, x.Recipes, x.Warnings = out.Declared, out.Recipes, out.Warnings
	x.Ledger = judge.Entries(out)
	if sampled(j.seed) {
		for _, s := range a.States {
			x.States = append(x.States, s.ID)
		}
	}
	for _, c := range out.Checks {
		x.Examined[c.Name] += c.Examined
		if c.Namesake {
			x.Namesakes = append(x.Namesakes, c.Name)
		}
		if out.Verdict == outcome.Fail && of.Scenario.Partial && c.Verdict == outcome.Vacuous {
			x.Unexercised = true
		}
		x.Unexercised = x.Unexercised || slices.ContainsFunc(c.Findings, endsRun)
		for name, n := range c.Threats {
			x.Threats[name] += n
			if n > 0 && (c.Namesake || !card.Judges(c.Name)) && !slices.Contains(x.Endangered, c.Name) {
				x.Endangered = append(x.Endangered, c.Name)
			}
		}
		joinUp(x.Measured, c.Measured)
	}
	for _, f := range out.Faults {
		t := x.Faults[f.Kind]
		t.Add(f)
		x.Faults[f.Kind] = t
	}
	x.recordAsked(of.Scenario, out.Faults)
	x.Patterns, x.Aimed, x.Orders, x.Writes = firedByPattern(out.Faults), out.Aimed, out.Orders, out.Writes
	x.ThreadPoints, x.PatternFaults = out.ThreadPoints, addByPattern(nil, out.Faults)
	for _, f := range out.Findings() {
		x.Seen = append(x.Seen, sightOf(f))
	}
	return x
}

func sightOf(f outcome.Finding) Sight {
	return Sight{f.Signature, f.Checker, f.Rule, f.Class, f.Follows, f.Formerly, f.Aliases, f.Warning, f.Defect}
}

// recordOfSeed counts the findings of the further runs like those of the run that stands for the seed.
func recordOfSeed(j job, r seedResult) Run {
	x := recordOf(j, r.Answer)
	if r.Repeat != nil {
		without := recordOfSeed(j, r.Repeat.Without)
		without.WallNS, without.Cost = 0, trial.Cost{} // equal runs must have equal records, but for these two
		x.Repeat = &repeat[Run]{r.Repeat.Name, without}
	}
	x.FurtherRuns, x.Ledger, x.Shared = r.Further, append(x.Ledger, r.Ledger...), r.Shared
	if r.PatternFaults != nil {
		x.PatternFaults = r.PatternFaults
	}
	for _, f := range r.Others {
		if !slices.Contains(x.Seen, f) {
			x.Seen = append(x.Seen, f)
		}
	}
	for _, w := range r.Doubts {
		if !slices.ContainsFunc(x.Warnings, w.Same) {
			x.Warnings = append(slices.Clip(x.Warnings), w)
		}
	}
	if len(r.Others) > 0 && x.Verdict != outcome.Fail {
		x.Verdict, x.Unexercised = outcome.Fail, x.Verdict == outcome.Vacuous
	}
	return x
}

// Summary adds up the runs, as the hunt that ran them all would have. Its time is that of
// the runs, not that of shrinking and repeating.
func (r *Result) Summary() Summary {
	s := newSummary(r.Program.Accept)
	s.strict, s.scopes = r.Program.Strict, r.Program.Scopes
	s.expect(r.Program.Scenarios, r.expectedBy(), r.Program.Strategy != "")
	for _, x := range r.Runs {
		s.add(x, r.Program.Accept)
		s.WallNS += x.WallNS
	}
	for _, w := range r.Warnings {
		s.warn(w.Scenario, w.Warning)
	}
	s.Mismatches = r.mismatches()
	s.Findings = len(s.Failing)
	s.Missing, s.Canary = r.missing(), r.Canary
	s.Hollow = r.missingShards()
	s.Missing += uint64(len(s.Hollow)) // each had one run at least
	s.conclude()
	return s
}

// mismatches counts the replays that differed. One hunt replays each signature once, and repeats its passes only if it has
// no finding, so what several shards did alike counts once.
func (r *Result) mismatches() (n int) {
	counted := map[string]bool{}
	for _, f := range r.Findings {
		if f.Mismatches > 0 && !counted[f.Finding.Signature] {
			n, counted[f.Finding.Signature] = n+f.Mismatches, true
		}
	}
	return cmp.Or(n, r.Unseen)
}

// SummaryOf counts one run that was no part of a hunt, such as that of a saved plan. It must have its history.
func SummaryOf(s *scenarios.Scenario, out *outcome.Outcome, accept []string) Summary {
	summary := newSummary(accept)
	summary.add(recordOf(job{first: trial.Trial{Of: trial.ProfileOf(s)}}, trial.Answer{Outcome: out, Hardest: card.Hardest(out.History, out)}), accept)
	summary.Findings = len(summary.Failing)
	return summary
}

// missingShards names those of a hunt for a time that are not there.
func (r *Result) missingShards() (all []string) {
	for i, there := range r.Shards {
		if i > 0 && r.Shards[i-1].Of == there.Of {
			continue
		}
		for x := (Shard{1, there.Of}); x.Index <= x.Of; x.Index++ {
			if !slices.Contains(r.Shards, x) {
				all = append(all, fmt.Sprintf("there is no result of shard %d/%d", x.Index, x.Of))
			}
		}
	}
	return all
}

// missing counts the runs that the ranges promise and that are not there.
func (r *Result) missing() uint64 {
	promised, there := uint64(0), uint64(0)
	each := uint64(len(r.Program.Scenarios))
	if r.Program.Strategy != "" {
		each = 1
	}
	for _, a := range r.Ranges {
		promised += (a.To - a.From + 1) * each
	}
	for _, x := range r.Runs {
		if slices.ContainsFunc(r.Ranges, func(a Range) bool { return len(x.Seed.Branches) == 0 && a.From <= x.Seed.Root && x.Seed.Root <= a.To }) {
			there++
		}
	}
	return promised - there
}

// Table returns one finding for each signature, defect and variant, most telling first: that of the run which
// showed it first, which is the one that a single hunt would have told.
func (r *Result) Table() (all []Told) {
	place := map[string]int{}
	for _, x := range r.Runs {
		for _, f := range x.Seen {
			_, known := place[f.Signature]
			if !known && !f.acceptedBy(r.Program.Scopes.Filter(r.Program.Accept, x.Scenario)) {
				place[f.Signature] = len(place)
			}
		}
	}
	expected := func(f Told) bool { return slices.Contains(r.Program.ExpectedBy[f.Scenario], f.Finding.Rule) }
	for _, f := range r.Findings { // in the order of runs
		switch i := slices.IndexFunc(all, f.repeats); {
		case i < 0:
			all = append(all, f)
		case expected(all[i]) && !expected(f):
			all[i] = f
		}
	}
	sorting.Stable(all, func(a, b Told) int {
		return cmp.Or(rank(a.Finding, a.Processes)-rank(b.Finding, b.Processes), place[a.Finding.Signature]-place[b.Finding.Signature])
	})
	return all
}

// sort puts runs and findings into their order.
func (r *Result) sort() {
	sorting.Func(r.Runs, func(a, b Run) int { return r.order(a.Seed, a.Scenario, b.Seed, b.Scenario) })
	sorting.Func(r.Findings, func(a, b Told) int {
		return cmp.Or(r.order(a.Seed, a.Scenario, b.Seed, b.Scenario), cmp.Compare(a.Finding.Signature, b.Finding.Signature))
	})
}

func (r *Result) order(seed scenarios.Seed, scenario string, other scenarios.Seed, otherScenario string) int {
	return cmp.Or(seed.Compare(other), slices.Index(r.Program.Scenarios, scenario)-slices.Index(r.Program.Scenarios, otherScenario))
}
