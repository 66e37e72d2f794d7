package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/guestfs"
	"github.com/zoobreak/zoobreak/sim/host/planned"
	"github.com/zoobreak/zoobreak/workloads"
)

// Admit says what is wrong with a plan for this scenario, if anything is.
func (s *Scenario) Admit(p *Plan) error {
	if err := p.Validate(); err != nil {
		return err
	}
	if !Owns(s, p.Scenario) {
		return fmt.Errorf("the plan is for scenario %q, not for %q", p.Scenario, s.Name)
	}
	if p.hasNoService() != (s.Service == noService) {
		return errors.New("only one of the plan and the test has an ensemble (see --no-ensemble); if the test has changed, delete the plan")
	}
	hasGoroutines := s.HasInProcessGuests() || s.HasGoProcesses() // a test may have plans from before it had processes
	if !hasGoroutines && p.Schedule != (guest.Schedule{}) {
		return fmt.Errorf("schedule is %v, and scenario %s has no goroutines to order", p.Schedule, s.Name)
	}
	if len(s.Workloads) == 0 && (p.Knobs.Turns || p.Knobs.IllegalOneIn != 0) {
		return fmt.Errorf("knobs: turns and illegal_one_in are for replication and the api scenarios, not for %s", s.Name)
	}
	if p.Knobs.TCPBackoff && !s.HasGuests() && !s.unknownGuests { // their rules bound the progress between faults
		return fmt.Errorf("knobs: tcp_backoff is for scenarios with guests, and %s has none", s.Name)
	}
	if p.Knobs.MinSession != 0 && !s.servesGuests() {
		return fmt.Errorf("knobs: min_session is for programs that use ZooKeeper, and scenario %s has none", s.Name)
	}
	if err := s.admitWorkload(p); err != nil {
		return err
	}
	return s.bind(p).admit()
}

// admit says why the roles, as the plan's workload has adapted them, cannot run the plan.
func (b *binding) admit() error {
	p := b.plan
	if err := cmp.Or(b.scenario.admitCommands(), b.admitRoles()); err != nil {
		return err
	}
	if err := b.admitModes(); err != nil {
		return err
	}
	if err := b.admitIncarnations(); err != nil {
		return err
	}
	for i, c := range p.Faults {
		if err := cmp.Or(b.admitKind(c), b.admitGraceful(c), b.admitToClients(c)); err != nil {
			return fmt.Errorf("faults[%d]: %w", i, err)
		}
	}
	for i, op := range p.Ops {
		if err := b.admitOp(op); err != nil {
			return fmt.Errorf("ops[%d]: %w", i, err)
		}
	}
	for i, bug := range p.Bugs {
		if err := b.scenario.AdmitBugs([]string{bug}); err != nil {
			return fmt.Errorf("bugs[%d]: %w", i, err)
		}
	}
	return nil
}

// admitKind says why a fault's kind is neither built in, nor registered, nor an action of the scenario, if so.
func (b *binding) admitKind(c fault.Clause) error {
	switch {
	case !c.Kind.Foreign():
		return nil
	case strings.HasPrefix(string(c.Kind), history.ActionPrefix):
		return b.scenario.System.AdmitAction(c)
	}
	return fmt.Errorf("no fault is called %q in this program: it is a custom one, and the package that registers it is not linked in", c.Kind)
}

// admitOp says why the scenario's clients cannot carry out an operation, if they cannot.
func (b *binding) admitOp(op workloads.Op) error {
	s := b.scenario
	if planned.IsOwn(op.Do) && (s.clientKind(op.Client) == resolved.InProcess || s.HasGoProcesses()) {
		return nil
	}
	service := s.service()
	if service.definesOperations() {
		return service.admitOp(op)
	}
	isGuest := s.clientKind(op.Client) != nil
	if err := op.Validate(); err != nil {
		return err
	}
	if err := b.admitProgram(op); err != nil && (!isGuest || op.Do != "lock") {
		return err
	}
	if op.Raw() != service.Raw {
		return fmt.Errorf("do is %q, which the clients of scenario %s do not support: raw clients run only raw operations, and other clients run none", op.Do, s.Name)
	}
	if (op.Do == "lock") != isGuest {
		return fmt.Errorf("do is %q, which the clients of scenario %s do not support: only guests lock, and they do nothing else", op.Do, s.Name)
	}
	return nil
}

func (s *Service) admitOp(op workloads.Op) error {
	var names []string
	for _, known := range s.Operations {
		names = append(names, known.Name)
	}
	i := slices.Index(names, op.Do)
	switch {
	case i < 0:
		return fmt.Errorf("do is %q; the operations of %s are: %s", op.Do, s.Name, cmp.Or(strings.Join(names, ", "), "none"))
	case s.Operations[i].Validate == nil:
		return nil
	}
	if err := s.Operations[i].Validate(op); err != nil {
		return fmt.Errorf("%s: %w", op.Do, err)
	}
	return nil
}

// admitProgram says which operation the scenario's program cannot carry out, if any.
func (b *binding) admitProgram(op workloads.Op) error {
	s := b.scenario
	if s.Program == nil && op.Programmed() {
		return fmt.Errorf("do is %q, which needs a program, and the clients of scenario %s run none", op.Do, s.Name)
	}
	if s.Program != nil && !slices.Contains(s.Program.Verbs, op.Do) {
		return fmt.Errorf("do is %q, which the program of scenario %s does not support; it supports: %s", op.Do, s.Name, strings.Join(s.Program.Verbs, ", "))
	}
	if s.Program != nil && s.Program.Validate != nil {
		return s.Program.Validate(op)
	}
	return nil
}

// AdmitBugs says which bug the scenario's service does not have, if any.
func (s *Scenario) AdmitBugs(bugs []string) error {
	known := s.service().Bugs
	for _, b := range bugs {
		switch {
		case slices.Contains(known, b):
		case slices.Equal(known, ownService.Bugs): // more than a hundred
			return fmt.Errorf("scenario %s has no bug %q; see: zoobreak list bugs", s.Name, b)
		default:
			return fmt.Errorf("scenario %s has no bug %q; it has: %s", s.Name, b, strings.Join(known, ", "))
		}
	}
	return nil
}

// admitRoles says what is wrong with the roles of the scenario, or with a plan that does not fit them.
func (b *binding) admitRoles() error {
	s, p := b.scenario, b.plan
	service := s.service()
	if p.GuestServers != b.kind.guestServers {
		return fmt.Errorf("guest_servers is %t, and must be %t for scenario %s", p.GuestServers, b.kind.guestServers, s.Name)
	}
	for _, r := range slices.Concat(service.Roles, s.Roles) {
		if err := r.admitDisk(s.inWorker(cmp.Or(r.kind(), resolved.InProcess))); err != nil {
			return err
		}
	}
	if h := b.kind.apache; h != nil && h.admit(p) != nil {
		return h.admit(p)
	}
	if err := b.admitOptional(); err != nil {
		return err
	}
	if err := b.admitCrashPoints(); err != nil || !p.GuestServers {
		return err
	}
	var names []string
	for i, r := range slices.Concat(service.Roles, s.Roles) {
		switch server := i < len(service.Roles); {
		case r.validateName() != nil:
			return r.validateName()
		case slices.Contains(names, r.Name):
			return fmt.Errorf("role %q is declared twice", r.Name)
		case r.Count < 1:
			return fmt.Errorf("role %q: Count is %d; it must be at least 1", r.Name, r.Count)
		case server && (r.RunOps != nil || r.kind() == nil && service.Server == nil),
			!server && (r.Run != nil && r.RunOps != nil || r.kind() == nil && s.Guest == nil && service.Client == nil):
			return fmt.Errorf("role %q: a server needs Run, and a client either Run or RunOps, unless it has a Command", r.Name)
		}
		names = append(names, r.Name)
	}
	if servers, clients := count(service.Roles), count(s.Roles); p.Servers != servers || p.Clients != clients && (clients > 0 || service.traits().Serves) {
		return fmt.Errorf("servers is %d and clients is %d; the roles of scenario %s have %d and %d", p.Servers, p.Clients, s.Name, servers, clients)
	}
	if slices.ContainsFunc(p.Faults, func(c fault.Clause) bool { return b.needsControl(c) }) {
		return errors.New("faults: guests can be killed, paused or given wrong clocks only on the deterministic runtime")
	}
	return nil
}

// admitDisk says why the role cannot have the disk that it asks for.
func (r Role) admitDisk(kind *resolved.Kind) error {
	switch {
	case !r.Disk && r.SyncCommitsName:
		return fmt.Errorf("role %q sets SyncCommitsName and has no Disk", r.Name)
	case !r.Disk:
		return nil
	case !guestfs.Supported:
		return fmt.Errorf("role %q has a Disk, which is simulated on linux/amd64 and linux/arm64 only; run the test in a Linux container", r.Name)
	case !cmp.Or(kind, resolved.InProcess).Controlled: // a role without a program may run Scenario.Guest
		return fmt.Errorf("role %q has a Disk, which is simulated only on the deterministic runtime", r.Name)
	}
	return nil
}

// admitOptional refuses the faults and triggers that the scenario's world cannot have.
func (b *binding) admitOptional() error {
	s, p := b.scenario, b.plan
	if err := b.admitAim(); err != nil || p.AimsAtZooKeeper {
		return err
	}
	for i, c := range p.Faults {
		ofDNS, optional := c.Kind == fault.DNSFail || c.Kind == fault.DNSSlow, c.Kind.IsOptional() && !c.Kind.IsGraceful()
		switch err := b.admitRaces(c); {
		case err != nil:
			return fmt.Errorf("faults[%d]: %w", i, err)
		case c.Kind == fault.SlowThread && !s.hasThreads(c.Who):
			return fmt.Errorf("faults[%d]: %s: that needs a real process, or a Go program on the deterministic runtime", i, c)
		case c.Kind == fault.LostReply && (!p.hasNoService() || c.Who != fault.Client(1)):
			return fmt.Errorf("faults[%d]: %s: that needs client 1 of an existing test (--no-ensemble); elsewhere use a reset on replying", i, c)
		case c.Kind == fault.Hold, c.Kind == fault.QuietEnd, c.Kind == fault.SlowThread:
		case !b.kind.guestClients && (optional || runner.AwaitsRequest(c) || c.On == fault.OnWatching || c.On == fault.OnLookup):
			return fmt.Errorf("faults[%d]: %s: that needs guests as clients, and scenario %s has none", i, c, s.Name)
		case (c.Request != "" || c.On == fault.OnWaiting) && (!b.kind.guestClients || s.service().Decode == nil):
			return fmt.Errorf("faults[%d]: %s: that needs guests as clients of ZooKeeper, and scenario %s has none", i, c, s.Name)
		case p.GuestServers && optional && !ofDNS:
			return fmt.Errorf("faults[%d]: %s needs the built-in servers, and those of scenario %s are guests", i, c.Kind, s.Name)
		}
	}
	return nil
}

// admitCrashPoints refuses a plan whose crash points could never be reached.
func (b *binding) admitCrashPoints() error {
	switch {
	case !slices.ContainsFunc(b.plan.Faults, fault.Clause.AtCrashPoint):
		return nil
	case len(b.kind.guests) == 0:
		return fmt.Errorf("faults: crash points are in guests, and scenario %s has none", b.scenario.Name)
	case !slices.ContainsFunc(b.kind.guests, func(k *resolved.Kind) bool { return k.Controlled }):
		return errors.New("faults: crash points exist only on the deterministic runtime")
	}
	return nil
}

// admitToClients says why a fault that is not of the network cannot happen to the clients that it may select, if so.
func (b *binding) admitToClients(c fault.Clause) error {
	s := b.scenario
	kinds := slices.Clone(b.kind.clients)
	if i := namedClient(c); i > 0 {
		kinds = slices.DeleteFunc(kinds, func(k *resolved.Kind) bool { return k != s.inWorker(s.clientKind(i)) })
	}
	switch {
	case len(kinds) == 0 || !c.NeedsOwnClient() || c.Kind == fault.SlowThread || c.Kind.IsGraceful():
	case !slices.Contains([]fault.Kind{fault.Pause, fault.SlowCPU, fault.Stop}, c.Kind) && !slices.Contains(patterns.CrashKinds, c.Kind) && !slices.Contains(defaults.ClockKinds, c.Kind):
		return fmt.Errorf("%s cannot happen to the clients of scenario %s: they are guests, which can only be paused, slowed, killed, or given network and clock faults", c.Kind, s.Name)
	case !kinds.Controlled():
		return fmt.Errorf("%s can happen to the clients of scenario %s only on the deterministic runtime: they are guests, and the stock Go runtime can neither pause them nor change their clocks", c.Kind, s.Name)
	}
	return nil
}

// namedClient returns the one client that a clause can select, or 0.
func namedClient(c fault.Clause) int {
	switch {
	case c.Who.Kind == "client":
		return c.Who.Index
	case c.Who.Kind == "it" && c.Of.Kind == "client":
		return c.Of.Index
	}
	return 0
}

// needsControl reports whether a fault of a cluster's plan may pause or kill a guest that is not controlled, or change its clocks.
func (b *binding) needsControl(c fault.Clause) bool {
	service := b.scenario.service()
	switch i, _ := fault.Describe(c.Kind); {
	case i.Can&fault.Own == 0:
		return false
	case namedClient(c) > 0:
		return !resolved.Kinds{b.scenario.inWorker(b.scenario.clientKind(namedClient(c)))}.Controlled()
	case c.NeedsOwnClient():
		return !b.kind.clients.Controlled()
	case c.Who.Kind == "server":
		return !resolved.Kinds{b.scenario.inWorker(service.serverKind(c.Who.Index))}.Controlled()
	}
	return !b.kind.servers.Controlled()
}

// FaultsGuestProcesses reports whether the plan, if its clients are guests, has a fault that only tier B can do to a guest.
func (p *Plan) FaultsGuestProcesses() bool {
	return slices.ContainsFunc(p.Faults, func(c fault.Clause) bool {
		i, _ := fault.Describe(c.Kind)
		return c.NeedsOwnClient() || c.AtCrashPoint() || p.GuestServers && i.Can&fault.Own != 0
	})
}
