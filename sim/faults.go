package sim

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/supervisor"
)

// Events of the world in the kernel: clause arg begins, or ends, or a custom fault goes on; guest server arg exits, or restarts.
const (
	faultBegins int32 = iota
	faultEnds
	faultGoesOn
	serverExits
	serverRestarts
)

// Arm schedules the clauses of a plan. Their times count from now.
func (w *World) Arm(clauses []fault.Clause) {
	w.armedAt, w.ledger = w.Kernel.Now(), fault.NewLedger(clauses)
	w.waiting = newWaiting(clauses)
	w.waiting.beginNow = w.begin
	for i, c := range clauses {
		w.scheduleBackup(w.ledger[i])
		if !c.Waits() && c.Kind != fault.SlowThread && c.Kind != fault.LostReply && !c.Kind.IsGraceful() { // guests or the deploy begin these
			w.Kernel.At(w.due(c), w.actor, faultBegins, uint64(i))
		}
	}
	w.armDeploy(clauses)
	w.watch()
	w.watchMessages()
	w.drawBudget(clauses)
}

// ArmedAt returns the instant from which the times of faults count.
func (w *World) ArmedAt() clock.Instant { return w.armedAt }

// due returns the instant at which a clause begins, or begins to wait for its trigger.
func (w *World) due(c fault.Clause) clock.Instant { return w.armedAt.Add(time.Duration(c.At)) }

// listens reports whether a trigger at an instant counts for a clause.
func (w *World) listens(c fault.Clause, now clock.Instant) bool {
	return !w.healed && now >= w.due(c) && (c.Before == 0 || now <= w.armedAt.Add(time.Duration(c.Before)))
}

// Ledger returns the counts of what was armed.
func (w *World) Ledger() fault.Ledger { return w.ledger }

// Fire implements kernel.Handler.
func (w *World) Fire(kind int32, arg uint64) {
	i := int(arg)
	switch {
	case kind == faultEnds:
		w.lift(i)
		return
	case kind == faultGoesOn:
		w.steps[i]()
		return
	case kind == serverExits:
		w.serverHosts[i-1].guestServer.exit()
		return
	case kind == serverRestarts:
		w.notify(supervisor.RestartDue, i)
		return
	case w.ledger[i].Clause.Kind.IsGraceful():
		w.triggerStep(i)
	case !w.healed:
		w.begin(i)
	}
	w.waiting.held[i].letGo()
}

// begin imposes clause i until its time is over.
func (w *World) begin(i int) {
	e := w.ledger[i]
	lift, ok := w.impose(i)
	if !ok {
		return
	}
	e.Fired++
	w.active[i] = lift
	w.noteScaled(e.Clause, w.imposed[i])
	w.Kernel.At(w.Kernel.Now().Add(time.Duration(w.imposed[i].For)), w.actor, faultEnds, uint64(i))
	if e.Clause.UntilTakeover {
		w.awaitTakeover(i)
	}
}

func (w *World) lift(i int) {
	lift, ok := w.active[i]
	if !ok {
		return // healed before its time
	}
	delete(w.active, i)
	lift()
	w.ended(w.imposed[i])
}

func (w *World) began(o order) {
	hosts := w.hostsOf(o.on)
	if hosts != nil {
		hosts.Blocked, hosts.Partial = w.chosenLinks(o), w.partial
	}
	w.partial = nil
	w.fact(0, history.Fact{Kind: history.FaultOn, Fault: o.Record(), Hosts: hosts, Note: o.Clause.String()})
}

func (w *World) ended(c fault.Clause) {
	w.fact(0, history.Fact{Kind: history.FaultOff, Fault: c.Record(), Note: c.String()})
}

// hostsOf returns the numbers of the targets, or nil for a fault on a link.
func (w *World) hostsOf(on []target) *history.Hosts {
	if len(on) == 0 {
		return nil
	}
	return &history.Hosts{Servers: slices.DeleteFunc(numbers(on), w.actsAsClient), Clients: w.clientsOf(on)}
}

// chosenLinks returns the value of history.Hosts.Blocked for a fault that has just been imposed.
func (w *World) chosenLinks(o order) (links []history.Link) {
	hasGuests := slices.ContainsFunc(w.serverHosts, func(m *Machine) bool { return m.guestServer != nil })
	if !hasGuests || !slices.Contains([]fault.Kind{fault.Halves, fault.Bridge, fault.Ring, fault.Scatter}, o.Kind) {
		return nil
	}
	for _, l := range w.lastBlocked {
		links = append(links, history.Link{From: w.processOn(l.from), To: w.processOn(l.to)})
	}
	return links
}

// processOn returns the number that the process on a machine has in the history.
func (w *World) processOn(m *Machine) int {
	if m.serverID > 0 {
		return history.ServerAsClient(m.serverID)
	}
	return slices.Index(w.clients, m) + 1
}

// later has a step of a custom fault done.
func (w *World) later(at clock.Instant, step func()) {
	w.steps = append(w.steps, step)
	w.Kernel.At(at, w.actor, faultGoesOn, uint64(len(w.steps)-1))
}

// Heal ends every fault that is on, arms no further one, and brings back what is down:
// from here on the service has what it needs, and must make progress.
func (w *World) Heal() {
	w.EndFaults()
	w.fact(0, history.Fact{Kind: history.Healed})
}

// HealCore is Heal for some servers: at the same instant the lasting clauses begin, and whom they
// spare has what it needs. So nobody can wait for those who may never come back.
func (w *World) HealCore(lasting []fault.Clause) {
	w.EndFaults()
	core := numbers(w.serverTargets())
	for _, c := range lasting {
		i := len(w.ledger)
		w.ledger = append(w.ledger, fault.NewLedger([]fault.Clause{c})...)
		on, _, _ := w.find(i)
		core = slices.DeleteFunc(core, func(id int) bool { return slices.Contains(numbers(on), id) })
		w.begin(i)
	}
	w.fact(0, history.Fact{Kind: history.CoreHealed, Hosts: &history.Hosts{Servers: core}, Note: strings.Trim(fmt.Sprint(core), "[]")})
}

// EndFaults is the part of Heal that ends the faults. It demands no progress yet, so their effects can pass before Heal.
func (w *World) EndFaults() {
	w.healed = true
	w.notify(supervisor.FaultsEnded, 0)
	for _, i := range slices.Sorted(maps.Keys(w.active)) {
		w.lift(i)
	}
	for i := range w.activeParts {
		w.endPart(i)
	}
	for _, p := range w.servers {
		w.bringBack(p)
	}
	w.bringBackGuests()
}

// Describe implements kernel.Describer.
func (w *World) Describe(kind int32, arg uint64) string {
	switch kind {
	case faultEnds:
		return "ends: " + w.ledger[arg].Clause.String()
	case faultGoesOn:
		return "a custom fault goes on"
	case serverExits:
		return fmt.Sprintf("server %d exits", arg)
	case serverRestarts:
		return fmt.Sprintf("server %d is restarted", arg)
	}
	return "begins: " + w.ledger[arg].Clause.String()
}
