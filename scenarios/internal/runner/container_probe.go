package runner

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/host/machine/record"
	"github.com/zoobreak/zoobreak/internal/host/supervisor"
	"github.com/zoobreak/zoobreak/scenarios/internal/runchecks"
	"github.com/zoobreak/zoobreak/workloads"
)

// containerProbe records the attempts of the supervisor's probe, for containers whose file has none.
// It implements guestProcess and prober.
type containerProbe struct {
	commandGuest // runs no program
	w            *world
	attempt      *record.Call
}

func (w *world) addContainerProbe() {
	spec := w.guestSpec(runchecks.ProbeClient, w.AddMachine(ProbeHost))
	spec.Instance = 1
	p := &containerProbe{commandGuest: commandGuest{w.commands().addOperator(spec, "probe")}, w: w}
	w.task(supervisor.Probe) // stored plans have its actor in this place
	w.guestProbe, w.commands().containerProbe = p, p
}

func (p *containerProbe) start([]workloads.Op) { p.w.notify(supervisor.ProbeBegan, 0) }

func (p *containerProbe) Alive() bool { return p.w.supervisor.Probing() }

func (p *containerProbe) Overdue() { p.w.notify(supervisor.ProbeOverdue, 0) }

func (p *containerProbe) beginAttempt() {
	p.attempt = &record.Call{Op: history.Op{Kind: history.Probe, Process: -1}}
	p.Record(p.attempt)
}

func (p *containerProbe) endAttempt(failure string) {
	status := history.OK
	if failure != "" {
		status = history.Fail
	}
	p.Record(record.Return{Call: p.attempt, Status: status, Error: failure})
}
