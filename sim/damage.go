package sim

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// drawBudget begins to watch what servers make durable, if a clause may take it from them.
func (w *World) drawBudget(clauses []fault.Clause) {
	damages := func(c fault.Clause) bool { return c.Kind.Damages() }
	if !w.cfg.Beyond && w.cfg.Survives == fault.WhileReplicated && slices.ContainsFunc(clauses, damages) {
		w.budget = fault.NewBudget(len(w.serverHosts), len(w.serverHosts)-w.cfg.Observers-w.cfg.Spares)
	}
}

// permits reports whether a clause is inside the budget now. One that is not is counted,
// and the evidence says why it did not happen.
func (w *World) permits(o order) bool {
	if w.cfg.Beyond || !o.Kind.Damages() {
		return true
	}
	why := w.refusal(numbers(o.on))
	if why == "" {
		return true
	}
	o.entry.Refused++
	w.fact(0, history.Fact{Kind: history.Refused, Fault: o.Record(), Note: o.Clause.String() + ": " + why})
	return false
}

// refusal says why the disks of these servers must not be damaged now. It is empty if they may be.
func (w *World) refusal(servers []int) string {
	switch {
	case w.cfg.Survives == fault.NoDamage:
		return "the service does not promise to survive the loss of synced data"
	case w.cfg.Survives == fault.AnyMinority:
		all := slices.Compact(slices.Sorted(slices.Values(slices.Concat(w.spent, servers))))
		for _, server := range servers {
			role := w.roleOf(server)
			spent := slices.DeleteFunc(slices.Clone(all), func(other int) bool { return !w.peers(server, other) })
			if role.Dependency {
				return "the servers only depend on that one"
			} else if len(spent) > (len(role.Servers)-1)/2 {
				return "more than a minority of the servers would have lost synced data"
			}
		}
		w.spent = all
	case w.budget != nil:
		return w.budget.Refusal(servers)
	}
	return ""
}

// numbers returns the numbers of the servers among the targets.
func numbers(on []target) (servers []int) {
	for _, t := range on {
		if t.serverID > 0 {
			servers = append(servers, t.serverID)
		}
	}
	return servers
}

// stalled tells the budget that a stage stands still, or goes on.
func (w *World) stalled(by int) {
	if w.budget != nil {
		w.budget.Stalled(by)
	}
}

// unreported tells the budget that a process has ended with a stage that stood still.
func (w *World) unreported(server int) {
	if w.budget != nil && server > 0 {
		w.budget.Unreported(server)
	}
}

// rotted records that a disk has bytes that nobody wrote.
func (w *World) rotted(server int, detail *history.Disk) {
	w.damaged[server] = true
	if w.budget != nil {
		w.budget.Rotten(server)
	}
	w.fact(server, history.Fact{Kind: history.Damaged, Cause: history.BitRot, Note: "rot", Disk: detail})
}

// emptied records that a disk is empty: whatever is wrong with it from now on is the
// server's doing.
func (w *World) emptied(server int, f history.Fact) {
	delete(w.damaged, server)
	if w.budget != nil {
		w.budget.Damaged(server)
	}
	w.fact(server, f)
}

// bringBackGuests starts the guest servers that have used up their restarts on a damaged disk.
func (w *World) bringBackGuests() {
	for _, m := range w.serverHosts {
		if s := m.guestServer; s != nil && s.GivenUp() && w.damaged[m.serverID] {
			m.tenant.Start()
		}
	}
}

// bringBack starts a server when all faults are over. If it cannot read a disk that has
// rotted it gets a new one, as an operator would give it: the budget has written the old
// one off.
func (w *World) bringBack(p *Process) {
	if err := p.Start(); err == nil || !w.damaged[p.index] {
		return // any other error is in the evidence: liveness will name it
	}
	p.disk.Wipe()
	w.emptied(p.index, history.Fact{Kind: history.Replaced})
	p.Start() // an error is in the evidence
}

// wipeFor takes the process down, and gives it an empty disk.
func (p *Process) wipeFor(o order) (lift func(), ok bool) {
	return p.stopFor(func() {
		p.Kill()
		*o.mattered += p.disk.Wipe()
		p.world.emptied(p.index, history.Fact{Kind: history.Damaged, Cause: history.Wiped})
	})
}

// rotFor takes the process down, and flips bits of what it had synced: its next life reads
// them.
func (p *Process) rotFor(o order) (lift func(), ok bool) {
	return p.stopFor(func() {
		p.Kill()
		*o.mattered += p.disk.Rot(p.world.chance(o.Clause).Int(uint64(p.index)))
		p.world.rotted(p.index, nil)
	})
}
