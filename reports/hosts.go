package reports

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
)

// named gives the processes of a step the names of their hosts.
func (w wording) named(s Step) Step {
	if s.Who == s.Actor.String() {
		s.Who = s.Actor.NameIn(w.log)
	}
	if s.Who == s.Actor.String() && s.Actor.Kind == actor.Probe && s.At >= w.checksAt {
		s.Who = "the final check"
	}
	s.To = s.Target.NameIn(w.log)
	return w.withVersion(s)
}

// beginOfFinalCheck returns the end of the last probe, or of the faults, if the history has a final check. Both run as process 0.
func beginOfFinalCheck(log *history.Log) (at clock.Instant) {
	if !slices.ContainsFunc(log.Facts, func(f history.Fact) bool { return f.Kind == history.FinalCheckEnded }) {
		return clock.Never
	}
	for i := range log.Facts {
		if f := &log.Facts[i]; f.Kind == history.Healed {
			at = f.At
		}
	}
	for i := range log.Ops {
		if op := &log.Ops[i]; op.Kind == history.Probe {
			at = max(at, op.ReturnAt+1)
		}
	}
	return at
}

// hostList names processes: "db1, web1 and web2".
func (w wording) hostList(processes []int) string {
	var names []string
	for _, p := range processes {
		names = append(names, w.log.HostName(p))
	}
	if last := len(names) - 1; last > 0 {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return strings.Join(names, "")
}

// processesOf returns the numbers of hosts as in history.Op.Client.
func processesOf(h *history.Hosts) (all []int) {
	if h == nil {
		return nil
	}
	for _, server := range sorting.Sorted(slices.Values(h.Servers)) {
		all = append(all, history.ServerAsClient(server))
	}
	return append(all, h.Clients...)
}

// processOf returns the process that a fact is about, as in history.Op.Client.
func processOf(f *history.Fact) int {
	if f.Server > 0 {
		return history.ServerAsClient(f.Server)
	}
	return f.Client
}

func isStart(f *history.Fact) bool {
	return f.Kind == history.Started || f.Kind == history.ClientStarted
}
func isStop(f *history.Fact) bool {
	return f.Kind == history.Stopped || f.Kind == history.ClientStopped
}

// isKill reports whether a fault stops a process.
func isKill(f *history.Fact) bool {
	return isStop(f) && (f.Cause == history.Killed || f.Cause == history.PowerLost)
}

func isCrash(f *history.Fact) bool {
	return f.Guest != nil && f.Guest.Failure != nil && f.Guest.Failure.Kind == history.Crashed
}

// stopAfter returns the first stop or crash of a process between an instant and the last evidence, or nil.
func (n *narrator) stopAfter(process int, at clock.Instant) *history.Fact {
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.At >= at && f.Seq <= n.to && (isStop(f) || isCrash(f)) && processOf(f) == process {
			return f
		}
	}
	return nil
}

// isDown reports whether a process has stopped or crashed, and not started again by the last evidence.
func (n *narrator) isDown(process int) (down bool) {
	for i := range n.log.Facts {
		if f := &n.log.Facts[i]; f.Seq <= n.to && processOf(f) == process {
			down = isStop(f) || isCrash(f) || down && !isStart(f)
		}
	}
	return down
}
