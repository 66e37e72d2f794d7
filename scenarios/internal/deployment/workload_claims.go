package deployment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/workloads/driver"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// claims compares what the calls of a ready workload say with what the simulator has seen. A loss that only a mistake in the
// calls can explain is a set-up error, and no finding.
type claims struct {
	// run is what the clients share. Its Kind is empty unless the scenario has a ready workload.
	run             workload.Run
	deliveries      map[string][]delivery // by the host of the sender
	nothingReadBack bool                  // see history.End
	lossConfirmed   bool                  // likewise
	checkHadTraffic bool                  // the final check has exchanged bytes with another host
}

// delivery is bytes of a client that have reached a socket of another host.
type delivery struct {
	sent clock.Instant
	to   string
}

// watchClaims is called when the world has no machines yet.
func (d *Deployment) watchClaims() {
	c := &d.claims
	c.run.State = &workload.State{Rules: d.plan.Rules, Base: d.plan.Driven.ValueBase, Cost: d.sim.Kernel.Events}
	c.run.Source.Shape = d.plan.Driven.Shape
	if config := d.scenario.System.ReadyWorkload(); config != nil {
		c.run.Workload, c.run.Times = config.Workload, config.Times
	}
	if !d.scenario.HasServingRole() {
		return
	}
	c.deliveries = map[string][]delivery{resolved.ProbeHost: nil}
	for i := 1; i <= d.plan.Clients; i++ {
		c.deliveries[sim.ClientHost(i)] = nil
	}
	d.sim.Net.WatchDeliveries(func(from, to *simnet.Host, sent clock.Instant) {
		if from != to && (from.Name() == finalCheckHost || to.Name() == finalCheckHost) {
			c.checkHadTraffic = true
		}
		if all, isClient := c.deliveries[from.Name()]; isClient && from != to && c.run.Kind != "" {
			c.deliveries[from.Name()] = append(all, delivery{sent, to.Name()})
		}
	})
}

func hostOfClient(client int) string {
	if client == runchecks.ProbeClient {
		return resolved.ProbeHost
	}
	return sim.ClientHost(client)
}

// delivered reports whether another host has got anything that a client sent during a call.
func (c *claims) delivered(call workload.Written) bool {
	return slices.ContainsFunc(c.deliveries[hostOfClient(call.Client)], func(d delivery) bool { return call.CallAt <= d.sent && d.sent <= call.ReturnAt })
}

// CheckClaims is called when a run is over. It returns the set-up error of calls that cannot be right.
func (d *Deployment) CheckClaims() error {
	c := &d.claims
	if c.run.Kind == "" || c.deliveries == nil {
		return nil
	}
	d.doubt202()
	losses := c.run.Losses(d.log.Ops)
	if len(losses.Missing) > 0 && d.readsReplies() && d.workloadProgram().HasCommands() {
		if e := d.checkReplies(losses); e != nil {
			return e
		}
		losses = c.run.Losses(d.log.Ops)
	}
	unreceived := slices.DeleteFunc(slices.Clone(losses.Missing), c.delivered)
	// Go functions may reach their store without the network, as those of a storage engine do.
	if d.scenario.System == nil && !slices.ContainsFunc(losses.Acknowledged, c.delivered) {
		unreceived = nil
	}
	misfit := !losses.ReadBack && len(losses.Acknowledged) > 0
	if len(unreceived) == 0 && !misfit || !c.breakRule(losses, d.log) {
		d.warnOfOddOutput(losses)
		return nil
	}
	disturbed := d.hadFault() || slices.ContainsFunc(d.log.Facts, func(f history.Fact) bool { return f.Kind == history.Stopped })
	switch {
	case len(unreceived) > 0:
		return d.impossibleAck(unreceived)
	case disturbed:
		c.nothingReadBack = true
		return nil
	}
	return d.callsDoNotFit(losses.Acknowledged)
}

// breakRule reports whether the losses are more than the workload allows. No committed append of a transaction may be missing.
func (c *claims) breakRule(losses workload.Losses, log *history.Log) bool {
	return c.run.Kind == workload.Transactions && len(losses.Missing) > 0 || c.run.DataChecker().Check(log.Sorted()).Verdict == outcome.Fail
}

// workloadProgram returns the driver or the commands of the workload, or nil if its calls are Go functions.
func (d *Deployment) workloadProgram() *driver.Run {
	if d.scenario.System.ReadyWorkload() == nil {
		return nil
	}
	return d.workload.run
}

func (d *Deployment) impossibleAck(writes []workload.Written) *history.SetupError {
	first, program := writes[0], d.workloadProgram()
	e := &history.SetupError{
		Kind: history.ImpossibleAck, Process: history.ClientName(first.Client), Role: driver.Role, Output: program.Transcript(first.Value),
		Cause: fmt.Sprintf("reports success for %s at %s, but no server received any bytes of that call, and the value is missing", workload.Describe(first.Op), first.ReturnAt),
	}
	if len(writes) > 1 {
		e.Notes = append(e.Notes, fmt.Sprintf("%d writes are missing in this way", len(writes)))
	}
	connected := false
	for _, f := range d.log.Facts {
		if f.Kind != history.Dialed || f.Client != first.Client || f.At < first.CallAt || f.At > first.ReturnAt {
			continue
		}
		connected = connected || f.Guest.Error == ""
		if note := fmt.Sprintf("during the call, connecting to %s failed: %s", f.Guest.Address, f.Guest.Error); f.Guest.Error != "" && !slices.Contains(e.Notes, note) {
			e.Notes = append(e.Notes, note)
		}
	}
	remedy := "the call hides an error; it must report every error, also a timeout or a failure to connect"
	if program.HasCommands() {
		remedy = "the command hides an error; it must exit with a code other than 0 on every error, also if it cannot connect"
	}
	e.Notes = append(e.Notes, remedy)
	if connected || !program.HasCommands() {
		e.Notes = append(e.Notes, "or the write was still in the client's own buffer, or its socket's: then wait for the server's confirmation before reporting success")
	}
	return e
}

func (d *Deployment) callsDoNotFit(acknowledged []workload.Written) *history.SetupError {
	program, last := d.workloadProgram(), acknowledged[len(acknowledged)-1]
	e := &history.SetupError{
		Kind: history.CallsDoNotFit, Process: "the workload", Output: slices.Concat(program.Transcript(last.Value), program.LastRead()),
		Cause: fmt.Sprintf("reads back none of its %d acknowledged values, in a run without faults", len(acknowledged)),
		Notes: []string{"the calls do not fit together: check that they use the same key, table or queue, and that the write reports its errors"},
	}
	if program.HasBuiltInCalls() {
		e.Notes = append(e.Notes, "the result of a read must be the values that were written, and no version or id")
	}
	if d.claims.run.Kind == workload.Transactions {
		e.Notes = append(e.Notes, "each transaction must commit before its answer")
	}
	if d.claims.run.Kind == workload.Jobs {
		e.Notes = append(e.Notes, `a worker must print "zoobreak: done VALUE" with the value that was submitted`)
	}
	return e
}

// warnOfOddOutput points out an output or a reply that a missing value had, and none that was kept. The server
// may have refused the write, in a way that no decoder sees.
func (d *Deployment) warnOfOddOutput(losses workload.Losses) {
	program := d.workloadProgram()
	builtIn, remedy := program.HasBuiltInCalls(), "make the command exit with another code"
	if builtIn {
		remedy = "name its field under error"
	}
	if !program.HasCommands() && !builtIn || len(losses.Missing) == 0 || len(losses.Missing) == len(losses.Acknowledged) {
		return
	}
	output := func(x workload.Written) string { return strings.Join(program.Output(x.Value), " ") }
	usual := map[string]bool{"": true}
	for _, x := range losses.Kept() {
		usual[runchecks.Shape(output(x))] = true
	}
	for _, x := range losses.Missing {
		if shape := runchecks.Shape(output(x)); !usual[shape] {
			d.world.Warn(history.Warning{
				Kind: history.ErrorMayBeHidden, Subject: shape,
				Message: workload.DescribeOutput(x.Op, output(x), builtIn) + ", as no write did that was kept; its value is missing",
				Remedy:  "if that is an error, " + remedy,
			})
			return
		}
	}
}

// WarnOfLikelyMistakes looks at the values only if the run has failed, because that decodes every read. The warnings go into the
// history too, so that a saved one gives the same outcome.
func (d *Deployment) WarnOfLikelyMistakes(log *history.Log, out *outcome.Outcome) {
	var all []history.Warning
	if d.claims.run.Kind != "" && out.Verdict == outcome.Fail {
		all = slices.Concat(workload.Suspects(log.Ops), d.claims.run.LimitedRead(log))
		if program := d.workloadProgram(); program.HasCommands() || program.HasBuiltInCalls() {
			all = append(all, workload.UnmatchedSwaps(log.Ops, program.Output, program.HasBuiltInCalls())...)
		}
	}
	if d.claims.run.CompareAndSet && d.workloadProgram() == nil {
		all = append(all, failingSwaps(log)...)
	}
	if d.scenario.Kinds.HasRealProcesses() {
		all = append(all, runchecks.UnsharedLocks(log, out.Findings(), d.usedVolume())...)
	}
	if out.Verdict != outcome.Fail {
		all = slices.Concat(all, d.unsyncedRenames(), d.unsharedFiles())
	}
	log.End.Warnings = append(log.End.Warnings, all...)
	out.Warn(all...)
}
