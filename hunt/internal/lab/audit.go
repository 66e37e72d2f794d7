package lab

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// The result of a request is defined as its result in a new process. Workers are reused because that is faster, but
// guests can keep state in package-level variables. So the runner audits some runs of reused workers: it repeats
// them in a new process, and stops reusing workers for the scenario at the first difference.

// audit is what the lab knows about one scenario.
type audit struct {
	reused     int             // runs on a worker that had run something before
	unaudited  int             // those whose results were returned without an audit
	signatures map[string]bool // that have passed an audit
	fresh      int             // runs of a hunt on a new worker
	diverged   bool            // two new processes have differed, and that was reported
	isolation  *Isolation      // nil while workers are reused

	processAudit

	starts map[judge.Change]trial.Result // the answers about the first and the second start, which hold for all plans
}

// Isolation says why each run of a scenario gets its own process.
type Isolation struct {
	Reason string // one sentence
	// Unaudited is how many earlier results came from reused workers, and may differ from those of new processes.
	Unaudited int
}

// Isolation returns nil as long as workers are reused for the scenario.
func (l *Lab) Isolation(scenario string) *Isolation {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.auditOf(scenario).isolation
}

// auditOf must be called with l.mu held.
func (l *Lab) auditOf(scenario string) *audit {
	if l.audits[scenario] == nil {
		l.audits[scenario] = &audit{signatures: map[string]bool{}}
	}
	return l.audits[scenario]
}

// auditReuse makes the audit that is due for a run which has not asked for a new process.
func auditReuse(r *Runner, m made) (trial.Result, error) {
	t, x := m.Trial, m.Result
	switch {
	case needsNewProcess(t):
		return x, nil
	case ofProcesses(x.Outcome) && !m.isolated:
		return r.auditProcesses(t, x)
	case !x.Reused:
		return x, r.repeat(t, x.Outcome)
	case r.due(t, x.Outcome):
		return r.Audit(t, x.Outcome)
	case x.Outcome.Tier == "A":
		return r.auditTierA(t, x)
	}
	return x, nil
}

// sampled reports whether the nth run on a reused worker is audited. Most carried-over state shows at once, so
// audits are dense at first; later they cost about one percent of a hunt.
// With real servers an audit costs a start-up, so only the first of the dense ones is made.
func sampled(n int, o *outcome.Outcome) bool {
	if o.Calls > 0 {
		return n == 1 || sampledProcesses(n)
	}
	return n <= 8 || n <= 256 && n%32 == 0 || n%256 == 0
}

// due reports whether the outcome of a reused worker must be audited: a sample of all runs, and each new signature.
func (r *Runner) due(t trial.Trial, o *outcome.Outcome) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	a := r.auditOf(t.Of.Key())
	switch {
	case !r.Audits():
		return false
	case a.isolation != nil: // since this run began
		return true
	case !auditable(t.Of.Tier, o):
		return false
	}
	a.reused++
	if sampled(a.reused, o) || slices.ContainsFunc(signatures(o), func(s string) bool { return !a.signatures[s] }) {
		return true
	}
	a.unaudited++
	return false
}

// auditable reports whether a difference from a new process would mean anything. Runs without guests keep no state.
// Tier A runs may differ anyway, so they count only if they crashed on a channel or timer of an earlier run's bubble.
func auditable(tier string, o *outcome.Outcome) bool {
	return o.Exact && o.Tier != "exact" || slices.ContainsFunc(o.Findings(), func(f outcome.Finding) bool {
		return f.Rule == "worker-crashed" && (tier == "B" || guest.Exact || strings.Contains(f.Signature, "synctest"))
	})
}

// Audit repeats a trial in a new process and returns that result. If it differs from reused, which a reused
// worker gave, every later run of the scenario gets its own process.
func (r *Runner) Audit(t trial.Trial, reused *outcome.Outcome) (trial.Result, error) {
	return r.auditAs(t.For(trial.Audit), reused)
}

func (r *Runner) auditAs(t trial.Trial, reused *outcome.Outcome) (trial.Result, error) {
	r.countAudits(1)
	defer r.countAudits(-1)
	fresh, err := r.Run(t)
	if err == nil && fresh.Lost && !Agree(reused, fresh.Outcome) { // the crash of this worker alone must not replace a finding
		fresh, err = r.Run(t)
	}
	if err != nil {
		return fresh, err
	}
	return fresh, r.compare(t, reused, fresh.Outcome)
}

// compare isolates the scenario if the two outcomes differ. A third run shows whether reuse is the cause.
func (r *Runner) compare(t trial.Trial, reused, fresh *outcome.Outcome) error {
	if r.Isolation(t.Of.Key()) != nil {
		return nil
	}
	if err := properties.StateBetween(reused, fresh); err != nil && ofProcesses(reused) {
		return err
	}
	differs := difference(reused, fresh)
	if differs == "" {
		r.passed(t.Of.Key(), signatures(reused))
		return nil
	}
	again, err := r.Run(t.For(trial.Audit))
	if err != nil {
		return err
	}
	reason := fmt.Sprintf("captured or package-level state carries over between runs: seed %s ran differently in a reused process and in a new one (%s)", reused.Seed, differs)
	if ofProcesses(reused) {
		reason = fmt.Sprintf("snapshots are off: seed %s ran differently from a snapshot and in a new process (%s)", reused.Seed, differs)
	}
	if differs := difference(fresh, again.Outcome); differs != "" {
		reason = fmt.Sprintf("seed %s ran differently even in two new processes (%s), so the program depends on something that no seed decides", reused.Seed, differs)
		if fresh.Exact {
			err = r.reportDivergence(t, fresh, again.Outcome)
		}
	}
	r.isolate(t.Of.Key(), reason, ofProcesses(reused) && Agree(fresh, again.Outcome))
	return err
}

func (r *Runner) passed(scenario string, signatures []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, s := range signatures {
		r.auditOf(scenario).signatures[s] = true
	}
}

func (r *Runner) isolate(scenario, reason string, copiesDiffer bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if a := r.auditOf(scenario); a.isolation == nil && !r.Aborted() { // runs that Abort kills differ too
		a.isolation, a.copiesDiffer = &Isolation{Reason: reason, Unaudited: a.unaudited}, copiesDiffer
		fmt.Fprintf(r.Notices(), "zoobreak: %s: using one process per run: %s\n", scenario, reason)
	}
}

// Agree reports whether two runs of one trial have the same findings and, if both are deterministic, the same digest.
func Agree(a, b *outcome.Outcome) bool { return difference(a, b) == "" }

// difference describes how two runs of one trial differ; it is empty if they do not.
func difference(a, b *outcome.Outcome) string {
	switch x, y := signatures(a), signatures(b); {
	case !slices.Equal(x, y):
		return fmt.Sprintf("%s, then %s", listed(x), listed(y))
	case a.Exact && b.Exact && a.Digest != b.Digest:
		return fmt.Sprintf("digest %s, then %s", a.Digest, b.Digest)
	}
	return ""
}

func signatures(o *outcome.Outcome) (all []string) {
	for _, f := range o.Findings() {
		all = append(all, f.Signature)
	}
	sorting.Values(all)
	return slices.Compact(all)
}

func listed(signatures []string) string {
	if len(signatures) == 0 {
		return "no finding"
	}
	return fmt.Sprintf("%q", strings.Join(signatures, ", "))
}
