package deployment

import (
	"cmp"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/warnings"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// restartable implements sim.Restartable.
type restartable struct {
	*trap.Guest
	d    *Deployment
	role string
}

func (r restartable) OutlastsGrace(period time.Duration) {
	r.Explain(fmt.Sprintf("the program still runs after its grace period of %v, and is killed", period))
	w := history.Warning{
		Kind: warnings.FailureInDoubt, Subject: r.role + " needs SIGKILL",
		Message: fmt.Sprintf("%s still ran %v after its stop signal, and was killed", cmp.Or(r.d.hostNames()[r.Number()], history.ClientName(r.Number())), period),
		Remedy:  "limit how long it waits for clients and servers when it stops, or give it a longer grace period in production",
	}
	switch r.SignalKept() {
	case trap.KeptByShell:
		w.Message += ": its process 1 is a shell, which has not passed the signal on"
		w.Remedy = "start the program with exec, or pass the signal on in a trap"
	case trap.KeptByKernel:
		w.Message += ": its process 1 has no handler for that signal, so Linux has dropped it"
		w.Remedy = "handle the signal, or give the container an init, as with init: true"
	}
	r.d.world.Warn(w)
}

// atStart returns the role with the command that it starts on.
func (d *Deployment) atStart(role resolved.Role) resolved.Role {
	if d.plan.Previous && role.Command.Previous != nil {
		role.Command = role.Command.Previous
	}
	return role
}

// addPrevious makes a process start on the previous version of its role, if the plan says so.
func (d *Deployment) addPrevious(c *trap.Config, spec guest.Spec, role resolved.Role, at place) {
	old := d.atStart(role)
	if old.Command == role.Command {
		return
	}
	var archives Archives
	if a := d.options.Archives.Previous; a != nil {
		archives = *a
	}
	if next := d.successorOf(spec.Index); next != nil {
		c.StartsUpgraded = !next.runsPrevious
	} else {
		old = d.withFormerNames(old, role)
	}
	c.Previous = d.prepare(spec, old, at, archives)
	c.Secret = c.Secret || mayKnowSecrets(old, c.Previous)
	d.hosts[len(d.hosts)-1].Secret = c.Secret
}
