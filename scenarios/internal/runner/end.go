package runner

import (
	"errors"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock/kernel"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/sim/guest"
)

// end records what only this process can see of the run's end. Err is why the run could not go on, if so.
func (w *world) end(err error) *history.End {
	for _, noted := range w.log.Warnings {
		w.warn(noted)
	}
	end := &history.End{At: w.now(), Stopped: err == nil && w.sim.Kernel.Stopped(), Warnings: w.warnings, EarlyStops: w.earlyStops}
	for _, x := range w.log.RepeatedErrors {
		end.RepeatedErrors = append(end.RepeatedErrors, *x)
	}
	if err != nil {
		end.Abort = abortOf(err)
		end.Abort.Client = w.panicked(err)
	}
	if server := w.log.DeclaringServer; server != "" {
		end.Warnings = append(end.Warnings, runchecks.UncheckedDeclarations(server))
	}
	if w.bubble != nil && w.bubble.MayDialOutside() {
		end.Warnings = append(end.Warnings, warnings.DialsOutside)
	}
	errors.As(err, &end.Setup)
	w.deployment.DescribeEnd(end)
	if l := (history.Limit{}); errors.As(err, &l) {
		end.Limits = append(end.Limits, l)
	}
	for _, r := range w.runtimes {
		end.Limits = append(end.Limits, r.Limits()...)
	}
	if w.programs != nil {
		w.programs.observe(end)
	}
	for _, observe := range w.scenario.AtEnd {
		observe(end)
	}
	return end
}

func abortOf(err error) *history.Abort {
	a := &history.Abort{Kind: history.AssertionFailed, Message: err.Error()}
	var time *kernel.StuckError
	var stuck *guest.StuckError
	var panicked *guest.PanicError
	switch {
	case errors.As(err, new(history.Limit)):
		a.Kind = history.LimitReached
	case errors.As(err, &stuck) && stuck.Loop != nil:
		a.Kind = history.BusyLoop
	case errors.As(err, &stuck) && stuck.NeedsTierB:
		a.Kind, a.Message = history.NeedsTierB, stuck.Report
	case errors.As(err, &time), errors.As(err, &stuck):
		a.Kind = history.TimeStuck
	case errors.As(err, &panicked):
		a.Kind = history.GuestPanicked
	}
	return a
}

// panicked returns the client or server whose panic ended the run, as history.Op.Client, or 0.
func (w *world) panicked(err error) int {
	var p *guest.PanicError
	if !errors.As(err, &p) {
		return 0
	}
	return w.plan.GuestNumber(p.Process)
}
