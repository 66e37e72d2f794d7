package runner

import (
	"cmp"
	"errors"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/histories/recorded"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/kernel"
)

// end records what only this process can see of the run's end. Err is why the run could not go on, if so.
func (w *world) end(err error) *history.End {
	end := &history.End{At: w.Kernel.Now(), Stopped: err == nil && w.Kernel.Stopped(), HostNames: w.hostNames()}
	if err != nil {
		end.Abort = abortOf(err)
		end.Abort.Client = w.panicked(err)
	}
	if errors.As(err, &end.Setup) {
		end.Setup.Host = w.hostNameOf(end.Setup.Process)
		w.suggestDate(end.Setup)
		end.Abort = &history.Abort{Kind: history.SetupFailed, Message: end.Setup.What()}
	}
	if r, ok := w.runtimeOf(RealProcess).(*commandRuntime); ok {
		end.DiedAtStart, end.FilesLost = r.diedAtStart, r.filesLost()
		end.Uses, end.BackgroundCrashes = r.uses(), r.backgroundCrashes()
		if end.Complete() {
			end.FailedLoad = w.failedLoad(r)
		}
		for _, g := range r.servers {
			if e, found := g.StorageError(); found {
				end.StorageErrors = append(end.StorageErrors, e)
			}
		}
	}
	end.NothingReadBack, end.LossConfirmed = w.claims.nothingReadBack, w.claims.lossConfirmed
	end.Warnings = slices.Concat(end.Warnings, w.warnings, w.claims.Warnings())
	if l := (history.Limit{}); errors.As(err, &l) {
		end.Limits = append(end.Limits, l)
	}
	for _, r := range w.runtimes {
		end.Limits = append(end.Limits, r.limits()...)
	}
	if w.programs != nil {
		w.programs.observe(end)
	}
	for _, observe := range w.scenario.AtEnd {
		observe(end)
	}
	return end
}

func (r *commandRuntime) backgroundCrashes() (all []recorded.BackgroundCrash) {
	for _, g := range r.guests {
		all = append(all, g.BackgroundCrashes()...)
	}
	slices.SortStableFunc(all, func(a, b recorded.BackgroundCrash) int { return cmp.Compare(a.At, b.At) })
	return all
}

// hostNameOf returns the name in the scenario file of the guest that the history calls, say, "server 1". It is "" without one.
func (w *world) hostNameOf(guestName string) string {
	return w.hostNames()[w.guestNumber(guestName)]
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
	return w.guestNumber(p.Process)
}

// guestNumber is the inverse of history.ClientName. It returns 0 for any other name.
func (w *world) guestNumber(name string) int {
	for client := history.ServerAsClient(w.plan.Servers); client <= w.plan.Clients; client++ {
		if history.ClientName(client) == name {
			return client
		}
	}
	return 0
}
