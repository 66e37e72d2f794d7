package runner

import (
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/workload"
	"github.com/zoobreak/zoobreak/net/simnet"
	"github.com/zoobreak/zoobreak/scenarios/internal/driver"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
	"github.com/zoobreak/zoobreak/sim"
)

// claims compares what the calls of a ready workload say with what the simulator has seen. A loss that only a mistake in the
// calls can explain is a set-up error, and no finding.
type claims struct {
	// Run is what the clients share. Its Kind is empty unless the scenario has a ready workload.
	workload.Run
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
func (w *world) watchClaims() {
	c := &w.claims
	c.State = &workload.State{Rules: w.plan.Rules, Base: w.plan.Driven.ValueBase, Cost: w.Kernel.Events}
	c.Source.Shape = w.plan.Driven.Shape
	if config := w.scenario.System.ReadyWorkload(); config != nil {
		c.Workload, c.Times = config.Workload, config.Times
	}
	if !w.scenario.Cluster || w.plan.Rules.CallsAreTrusted {
		return
	}
	c.deliveries = map[string][]delivery{ProbeHost: nil}
	for i := 1; i <= w.plan.Clients; i++ {
		c.deliveries[sim.ClientHost(i)] = nil
	}
	w.Net.WatchDeliveries(func(from, to *simnet.Host, sent clock.Instant) {
		if from != to && (from.Name() == finalCheckHost || to.Name() == finalCheckHost) {
			c.checkHadTraffic = true
		}
		if all, isClient := c.deliveries[from.Name()]; isClient && from != to && c.Kind != "" {
			c.deliveries[from.Name()] = append(all, delivery{sent, to.Name()})
		}
	})
}

func hostOfClient(client int) string {
	if client == runchecks.ProbeClient {
		return ProbeHost
	}
	return sim.ClientHost(client)
}

// delivered reports whether another host has got anything that a client sent during a call.
func (c *claims) delivered(call workload.Written) bool {
	return slices.ContainsFunc(c.deliveries[hostOfClient(call.Client)], func(d delivery) bool { return call.CallAt <= d.sent && d.sent <= call.ReturnAt })
}

// checkClaims is called when a run is over. It returns the set-up error of calls that cannot be right.
func (w *world) checkClaims() error {
	c := &w.claims
	if c.Kind == "" || c.deliveries == nil {
		return nil
	}
	losses := c.Losses(w.Log.Ops)
	if len(losses.Missing) > 0 && w.readsReplies() && w.workloadProgram().HasCommands() {
		if e := w.checkReplies(losses); e != nil {
			return e
		}
		losses = c.Losses(w.Log.Ops)
	}
	unreceived := slices.DeleteFunc(slices.Clone(losses.Missing), c.delivered)
	// Go functions may reach their store without the network, as those of a storage engine do.
	if w.scenario.System == nil && !slices.ContainsFunc(losses.Acknowledged, c.delivered) {
		unreceived = nil
	}
	misfit := !losses.ReadBack && len(losses.Acknowledged) > 0
	if len(unreceived) == 0 && !misfit || !c.breakRule(losses, w.Log) {
		w.warnOfOddOutput(losses)
		return nil
	}
	disturbed := w.hadFault() || slices.ContainsFunc(w.Log.Facts, func(f history.Fact) bool { return f.Kind == history.Stopped })
	switch {
	case len(unreceived) > 0:
		return w.impossibleAck(unreceived)
	case disturbed:
		c.nothingReadBack = true
		return nil
	}
	return w.callsDoNotFit(losses.Acknowledged)
}

// breakRule reports whether the losses are more than the workload allows. No committed append of a transaction may be missing.
func (c *claims) breakRule(losses workload.Losses, log *history.Log) bool {
	return c.Kind == workload.Transactions && len(losses.Missing) > 0 || c.DataChecker().Check(log.Sorted()).Verdict == outcome.Fail
}

// workloadProgram returns the driver or the commands of the workload, or nil if its calls are Go functions.
func (w *world) workloadProgram() *driver.Run {
	if w.scenario.System.ReadyWorkload() == nil {
		return nil
	}
	return w.commands().workload.Run
}

func (w *world) impossibleAck(writes []workload.Written) *history.SetupError {
	first, program := writes[0], w.workloadProgram()
	e := &history.SetupError{
		Kind: history.ImpossibleAck, Process: history.ClientName(first.Client), Role: driver.Role, Output: program.Transcript(first.Value),
		Cause: fmt.Sprintf("reports success for %s at %s, but no server received any bytes of that call, and the value is missing", workload.Describe(first.Op), first.ReturnAt),
	}
	if len(writes) > 1 {
		e.Notes = append(e.Notes, fmt.Sprintf("%d writes are missing in this way", len(writes)))
	}
	connected := false
	for _, f := range w.Log.Facts {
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

func (w *world) callsDoNotFit(acknowledged []workload.Written) *history.SetupError {
	program, last := w.workloadProgram(), acknowledged[len(acknowledged)-1]
	e := &history.SetupError{
		Kind: history.CallsDoNotFit, Process: "the workload", Output: slices.Concat(program.Transcript(last.Value), program.LastRead()),
		Cause: fmt.Sprintf("reads back none of its %d acknowledged values, in a run without faults", len(acknowledged)),
		Notes: []string{"the calls do not fit together: check that they use the same key, table or queue, and that the write reports its errors"},
	}
	if program.HasBuiltInCalls() {
		e.Notes = append(e.Notes, "the result of a read must be the values that were written, and no version or id")
	}
	if w.claims.Kind == workload.Transactions {
		e.Notes = append(e.Notes, "each transaction must commit before its answer")
	}
	if w.claims.Kind == workload.Jobs {
		e.Notes = append(e.Notes, `a worker must print "zoobreak: done VALUE" with the value that was submitted`)
	}
	return e
}

// warnOfOddOutput points out an output or a reply that a missing value had, and none that was kept. The server
// may have refused the write, in a way that no decoder sees.
func (w *world) warnOfOddOutput(losses workload.Losses) {
	program := w.workloadProgram()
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
			w.warnings = append(w.warnings, history.Warning{
				Kind: history.ErrorMayBeHidden, Subject: shape,
				Message: workload.DescribeOutput(x.Op, output(x), builtIn) + ", as no write did that was kept; its value is missing",
				Remedy:  "if that is an error, " + remedy,
			})
			return
		}
	}
}

// warnOfLikelyMistakes looks at the calls only if the run has failed, because that decodes every read. The warnings go into the
// history too, so that a saved one gives the same outcome.
func (w *world) warnOfLikelyMistakes(log *history.Log, out *outcome.Outcome) {
	var all []history.Warning
	if w.claims.Kind != "" && out.Verdict == outcome.Fail {
		all = slices.Concat(workload.Suspects(log.Ops), w.claims.LimitedRead(log))
		if program := w.workloadProgram(); program.HasCommands() || program.HasBuiltInCalls() {
			all = append(all, workload.UnmatchedSwaps(log.Ops, program.Output, program.HasBuiltInCalls())...)
		}
	}
	if _, isReal := w.runtimeOf(RealProcess).(*commandRuntime); isReal {
		all = append(all, runchecks.UnsharedLocks(log, out.Findings())...)
	}
	log.End.Warnings = append(log.End.Warnings, all...)
	out.Warn(all...)
}

// awaitFinalRead gives the final read of a workload in Go the time that it is due beyond the settle time.
func (w *world) awaitFinalRead() (err error) {
	due := func() bool { return w.Kernel.Now() < clock.Instant(w.claims.ProgressAt()+w.scenario.Settle) }
	for err == nil && w.bubble != nil && w.claims.ProgressAt() > 0 && !w.Kernel.Stopped() && w.guestProbe.Alive() && due() {
		err = w.pass(recoveryStep)
	}
	return err
}
