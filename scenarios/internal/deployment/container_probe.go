package deployment

import (
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/host/machine/record"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
	"github.com/zoobreak/zoobreak/workloads"
)

// containerProbe records the attempts of the supervisor's probe, for containers whose file has none.
// It implements Guest and prober.
type containerProbe struct {
	commandGuest // runs no program
	d            *Deployment
	attempt      *record.Call
}

// AddContainerProbe returns the probe of containers whose file has none.
func (d *Deployment) AddContainerProbe() Guest {
	spec := d.addHost(resolved.ProbeHost)
	spec.Instance = 1
	p := &containerProbe{commandGuest: commandGuest{d.addOperator(spec, "probe")}, d: d}
	d.task(supervisor.Probe) // stored plans have its actor in this place
	d.containerProbe = p
	return p
}

func (p *containerProbe) Start([]workloads.Op) { p.d.notify(supervisor.ProbeBegan, 0) }

func (p *containerProbe) Alive() bool { return p.d.supervisor.Probing() }

func (p *containerProbe) Overdue() { p.d.notify(supervisor.ProbeOverdue, 0) }

func (p *containerProbe) beginAttempt() {
	p.attempt = &record.Call{Op: history.Op{Kind: history.Probe, Process: -1}}
	p.guest.Record(p.attempt)
}

func (p *containerProbe) endAttempt(failure string) {
	status := history.OK
	if failure != "" {
		status = history.Fail
	}
	p.guest.Record(record.Return{Call: p.attempt, Status: status, Error: failure})
}
