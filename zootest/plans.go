package zootest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/internal/lib/private"
	"github.com/zoobreak/zoobreak/internal/neighbors"
	"github.com/zoobreak/zoobreak/internal/verdict"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/scenarios/campaign"
	"github.com/zoobreak/zoobreak/scenarios/worker"
)

// examined is a saved plan, and what has become of it.
type examined struct {
	file     string
	state    campaign.State
	says     string
	note     string // set if it was judged by its signature: see campaign.Replay
	repro    *campaign.Repro
	plan     *scenarios.Plan     // the saved one, or the neighbor that shows its failure
	out      *outcome.Outcome    // of that plan, if it could be run
	evidence *neighbors.Evidence // nil if no neighbor has run
	found    campaign.Found      // if it fails
	summary  campaign.Summary    // of its one run
}

// examine runs a plan in a process that has run nothing before, and if it passes its neighbors.
func (h *hunt) examine(ctx context.Context, file string, when neighbors.When) examined {
	r, err := campaign.ReproOf(file)
	if err != nil {
		return examined{file: file, state: campaign.Unreadable, says: err.Error()}
	}
	return h.examineRepro(ctx, file, r, when)
}

func (h *hunt) examineRepro(ctx context.Context, file string, r *campaign.Repro, when neighbors.When) examined {
	x := examined{file: file, state: campaign.Unreadable, repro: r}
	if r.Signature == "" { // it may never have failed
		when = min(when, neighbors.IfSaved)
	}
	q := worker.Request{Scenario: h.scenario.Name, Fresh: true, History: true, Trace: true}
	c, err := private.Of(r).Check(ctx, r, h.pool, q, h.neighborOptions("a saved plan passes", when))
	if errors.Is(err, context.DeadlineExceeded) {
		err = errors.New("not all its neighbors were run: " + noTime())
	}
	if err != nil {
		x.says = file + ": " + err.Error()
		return x
	}
	out := c.Outcome
	x.state, x.says, x.note, x.plan, x.out, x.evidence = c.State, c.Says, c.Note, c.Plan, out, c.Evidence
	h.noteAccepted(out)
	x.summary = campaign.SummaryOf(h.scenario, out, h.rules())
	findings := slices.DeleteFunc(out.Findings(), func(f outcome.Finding) bool { return !verdict.Reported(h.rules(), f, h.expects(f)) })
	if len(findings) > 0 { // an expected one counts even if its cause is accepted
		x.state, c.Finding = campaign.Fails, h.telling(findings)
	}
	if x.state == campaign.Fails {
		x.found = campaign.Seen(h.scenario, c.Plan, out, c.Finding)
		x.found.Reproduced, x.found.Of = 1, 1
		x.says = x.found.Finding.Signature
	}
	return x
}

// noteAccepted marks the acceptances that the run of a plan needed, and warns of the bugs that they hide.
func (h *hunt) noteAccepted(out *outcome.Outcome) {
	for _, f := range out.Findings() {
		for i, a := range h.accepted {
			h.accepted[i].inPlan = a.inPlan || verdict.Pattern(a.rule).Selects(f)
		}
		if verdict.HidesBug(h.rules(), f) && !h.expects(f) {
			w := verdict.HiddenBug(f)
			warn(h.t, "in a saved plan, "+w.Message+"; "+w.Remedy)
		}
	}
}

// runGiven runs the plan that is asked for. One that go test ./... gives to all packages is for one test only.
func (h *hunt) runGiven(ctx context.Context, file string) {
	h.t.Helper()
	if r, err := campaign.LoadRepro(file); err == nil && r.Plan.Scenario != h.t.Name() && !given("plan") {
		if r.Package == thisPackage() && gone(r.Plan.Scenario) {
			h.t.Fatalf("zootest: %s is a plan of %s, and this package has no such test", variable("plan"), printable.Line(r.Plan.Scenario))
		}
		h.t.Skipf("zootest: %s is a plan of %s; nothing is tested unless that test runs", variable("plan"), printable.Line(r.Plan.Scenario))
	}
	h.tellAlone(h.examine(ctx, file, neighbors.IfSaved))
}

// tellAlone tells of a plan that is all that the test runs, so that no hunt says afterwards how far a pass reaches.
func (h *hunt) tellAlone(x examined) {
	h.t.Helper()
	h.tell(x)
	switch x.state {
	case campaign.Fixed, campaign.Expected:
		h.tellSeen(x.summary)
		if h.verbose {
			h.t.Log(verdictCard(x.summary))
		}
	case campaign.Drifted:
		h.warnOfDrift(1, 1)
	}
}

// warnOfDrift counts the plans that test nothing. It prints, because the log of a test that passes is shown under -v only.
func (h *hunt) warnOfDrift(drifted, of int) {
	if drifted > 0 {
		printable.Fprintf(os.Stdout, "zootest: warning: %s: plans that have drifted, and test nothing: %d of %d; see: %s\n", h.t.Name(), drifted, of, plansCommand())
		h.attributes(map[string]string{"drifted": fmt.Sprint(drifted)})
	}
}

const onlyInTierB = "pauses or kills a client, or sets its clock, which needs zoobreak test"

// runnable returns the saved plans of the test that this tier can run, and says which it cannot.
// With -zoobreak.seed there are none: a saved plan that fails would keep that seed from running.
func (h *hunt) runnable() (files []string) {
	h.t.Helper()
	if chosen(h.t) == "seed" {
		return nil
	}
	h.refuseOrphans()
	for _, file := range savedPlans(h.t.Name()) {
		if r, err := campaign.LoadRepro(file); err == nil && r.NeedsTierB() && !h.scenario.Exact() {
			h.t.Logf("%s: not run: it %s", file, onlyInTierB)
			h.annotate("warning", "zootest: a saved plan was not run", file+" needs zoobreak test instead of go test")
			continue
		}
		files = append(files, file)
	}
	return files
}

// refuseOrphans fails this test for a saved plan that has none to fail: else renaming a test would end its regression tests unnoticed.
func (h *hunt) refuseOrphans() {
	h.t.Helper()
	for _, file := range keptPlans() {
		r, err := campaign.LoadRepro(file)
		if errors.As(err, new(interface{ TooLarge() })) {
			h.t.Fatalf("zootest: %s", printable.Line(err.Error()))
		}
		if err == nil && gone(r.Plan.Scenario) {
			h.t.Fatalf(`zootest: %s is a plan of %s, and this package has no such test: write the test's name as its "scenario", or remove the file`, printable.Line(file), printable.Line(r.Plan.Scenario))
		}
	}
}

// runKept runs the saved plans until one fails, and reports whether there is reason to go on.
func (h *hunt) runKept(ctx context.Context) bool {
	h.t.Helper()
	files, drifted := h.runnable(), 0
	defer func() { h.warnOfDrift(drifted, len(files)) }()
	for _, file := range files {
		if ctx.Err() != nil {
			h.t.Errorf("zootest: the test's timeout was too near to run %s", file)
			return false
		}
		x := h.examine(ctx, file, neighbors.Always)
		if x.state == campaign.Drifted {
			drifted++
		}
		h.tell(x)
		if h.t.Failed() && !h.keepGoing {
			return false
		}
	}
	return true
}

// tell says in the test's log what has become of a plan. One that no longer fails is kept, as a regression test.
func (h *hunt) tell(x examined) {
	h.t.Helper()
	if x.note != "" {
		h.t.Log(printable.Sprintf("%s: note: %s", x.file, x.note))
	}
	switch x.state {
	case campaign.Unreadable:
		h.t.Fatalf("zootest: %s", printable.Line(x.says))
	case campaign.Fails:
		h.failing = append(h.failing, x.found.Finding.Signature)
		x.found.FindCause(h.pool)
		h.tellFailure(x.found, x.file)
		h.logMatrix(x.summary, x.found)
	case campaign.Drifted:
		h.t.Log(printable.Sprintf("%s: drifted: %s. It tests nothing now. To look for another plan with the same failure: %s", x.file, x.says, plansCommand("--refresh")))
		h.annotate("warning", "zootest: a saved plan has drifted", x.file+": "+x.says)
	case campaign.Fixed:
		h.t.Log(printable.Sprintf("%s: this plan does not fail: %s", x.file, x.says))
	case campaign.Expected:
		h.t.Logf("%s: this plan does not fail: its finding is accepted", x.file)
	}
}
