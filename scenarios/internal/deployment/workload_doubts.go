package deployment

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/workloads/calls"
)

const define202 = "if your server does promise that, write success: 202, and this is a finding; otherwise use a call that waits for its effect"

// warnOfMisfit points out a built-in call that can break the workload's rules on a correct server.
func (d *Deployment) warnOfMisfit() {
	if m := d.workload.run.Misfit; m != nil && !d.plan.Rules.LaxCallsAndCompose {
		d.world.Warn(history.Warning{
			Kind: warnings.CallsMisfit, Subject: m.Call, Remedy: m.Remedy,
			Message: fmt.Sprintf("the %s of this %s %s", m.Call, d.claims.run.Kind, m.Problem),
		})
	}
}

// doubt202 warns if wrong data may come from a reply of 202. Calls that it has acknowledged only provisionally get an unknown
// outcome, unless the file expects the violation.
func (d *Deployment) doubt202() {
	trusted, provisional := d.workload.senders.Trusted202(), d.workload.senders.Provisional()
	if trusted == "" && len(provisional) == 0 {
		return
	}
	findings := d.workloadFindings()
	expected := func(f outcome.Finding) bool { return slices.Contains(d.workload.run.Expects, f.Rule) }
	if len(provisional) > 0 && len(findings) > 0 && !slices.ContainsFunc(findings, expected) {
		d.withdraw(provisional)
		before := len(findings)
		if findings = d.workloadFindings(); len(findings) < before {
			d.world.Warn(history.Warning{
				Kind: history.ErrorMayBeHidden, Subject: "202", Remedy: define202,
				Message: "calls that were answered with 202 did not take effect in time; they count as unknown, because 202 does not promise that a call is executed",
			})
		}
	}
	if trusted != "" && len(findings) > 0 {
		d.world.Warn(history.Warning{
			Kind: warnings.CallsMisfit, Subject: "202", Remedy: define202,
			Message: "the data is wrong, but its " + trusted + " was answered with 202, which does not promise that a call is executed",
		})
	}
}

func (d *Deployment) workloadFindings() (all []outcome.Finding) {
	log := d.log.Sorted()
	for _, c := range d.claims.run.Checkers() {
		all = append(all, c.Check(log).Findings...)
	}
	return all
}

// withdraw gives calls an unknown outcome. The probe keeps its success, because the server has answered.
func (d *Deployment) withdraw(provisional map[calls.Provisional]bool) {
	for i := range d.log.Ops {
		op := &d.log.Ops[i]
		decided := op.Status == history.OK || op.Status == history.Fail
		if decided && op.Kind != history.Probe && op.ReturnAt > op.CallAt && provisional[calls.Provisional{Address: hostOfClient(op.Client), Began: op.CallAt}] {
			op.Status, op.Result, op.Error = history.Unknown, "", "the reply is 202, which does not promise that the call is executed"
			op.Process = d.claims.run.NewProcess() // a process makes no call after one of unknown outcome
		}
	}
}
