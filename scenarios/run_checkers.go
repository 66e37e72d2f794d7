package scenarios

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/crosscheck"
	"github.com/zoobreak/zoobreak/checkers/optional"
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// CheckerSet is every checker that judges the runs of one plan. Each reads nothing but the history, so a saved
// history gets the verdict of the run that recorded it.
type CheckerSet struct {
	*binding

	own     []checkers.Checker // the scenario's; one that examines nothing makes the run vacuous
	service []checkers.Checker // the service's; one that examines nothing is left out
	always  []checkers.Checker // these also judge a run that ended early, since they may show why it did
	cross   CrossChecks
	// forEnsemble are those of the service's that only a ZooKeeper beside the user's servers has added.
	forEnsemble []checkers.Checker
	// needData names those that assume that committed data lasts, in a plan that loses some.
	needData []string
	// unchecked says which were left out because they do not fit the run.
	unchecked []outcome.Unchecked
}

// CrossChecks are checkers that know nothing of a scenario, and take longer than its own. One that reaches no
// verdict is left out.
type CrossChecks struct {
	// Checkers judge every run.
	Checkers []checkers.Checker
	// Models search for a linearization. They judge every run that fails, and a sample of the others.
	Models []checkers.Checker
	// Visibility, if set, returns a function that says who can notice a finding of the history.
	Visibility func(log *history.Log) func(*outcome.Finding) outcome.Visibility
}

// CheckersFor decides which checkers judge a plan of the scenario. It is the only place that does. The result depends
// on the scenario's fields and the plan, never on a name, so a copy of a scenario is judged like the original.
func (s *Scenario) CheckersFor(p *Plan) *CheckerSet { return s.bind(p).checkers() }

func (b *binding) checkers() *CheckerSet {
	s, p := b.scenario, b.plan
	service, set := s.service(), &CheckerSet{binding: b}
	set.own = slices.Clone(s.Checkers)
	for _, c := range slices.Concat(service.Checkers, b.progressCheckers(), b.propertyCheckers(), b.guestCheckers(), b.replicaCheckers()) {
		if runchecks.Named(set.own, c.Name()) == nil {
			set.service = append(set.service, c)
		}
	}
	if recovers := runchecks.Recovers(); s.System != nil && runchecks.Named(set.own, recovers.Name()) == nil {
		set.service = append(set.service, recovers) // without a probe, the servers must still be ready again
	}
	if s.System != nil && s.System.Check != nil {
		set.service = append(set.service, runchecks.FinalCheck(b.rules))
	}
	if s.unknownGuests {
		set.service = append(set.service, optional.Tokens(), optional.Herd())
	}
	if b.observedEnsemble() > 0 {
		set.addEnsembleCheckers()
	}
	set.service = append(set.service, b.habitCheckers()...)
	if s.Program != nil {
		set.always = append(set.always, runchecks.Programs{})
	}
	if b.kind.commands {
		set.service = append(set.service, optional.Checker{Checker: runchecks.Background(b.signatureRoles())})
		set.service = append(set.service, optional.Checker{Checker: runchecks.BusyThreads(b.signatureRoles())})
		set.always = append(set.always, runchecks.Processes(b.rules, s.System.Dependencies(), b.signatureRoles()))
	}
	if !b.kind.commands && b.kind.guests.HasInProcess() && !b.rules.ExitsEndTheWorker {
		set.service = append(set.service, runchecks.GoExits(b.signatureRoles()))
	}
	if service.Watch != nil {
		set.always = append(set.always, &watchChecker{start: service.Watch, world: p.world()})
	}
	if service.CrossChecks != nil {
		set.cross = service.CrossChecks(s, p)
	}
	if s.Model != nil {
		set.cross.Models = append(slices.Clip(set.cross.Models), s.Model)
	}
	if slices.ContainsFunc(p.Faults, losesData) {
		set.adaptToDataLoss()
	}
	if h := b.kind.apache; h != nil {
		h.adapt(set)
	}
	set.allowForKnobs()
	set.adaptToLocalSessions()
	if p.realTime {
		set.leaveOutServers()
	}
	return set
}

// guestCheckers are those that need no code in the guests.
func (b *binding) guestCheckers() []checkers.Checker {
	s := b.scenario
	if b.plan.hasNoService() { // what an existing test leaves open is its own business
		return flowCheckers
	}
	var waiters []checkers.Checker
	// An older plan with a ready workload does not wait for locks, so Waiters would pass without having looked.
	if b.awaitsServers() || b.kind.guestClients && s.System.ReadyWorkload() == nil {
		waiters = append(waiters, guestchecks.Waiters())
	}
	if b.kind.guestClients || b.plan.GuestServers {
		waiters = append(waiters, flowCheckers...)
	}
	if !b.kind.guestClients {
		return waiters
	}
	all := slices.Concat([]checkers.Checker{guestchecks.Clients(), guestchecks.Declarations()}, waiters, []checkers.Checker{guestchecks.Grants()})
	if s.service().Decode == nil { // without decoded traffic there are no sessions to check
		all[0] = guestchecks.Leaks()
	}
	if s.GuestChecks.Patience != 0 {
		all = append(all, guestchecks.Hangs())
	}
	return all
}

// replicaCheckers compare what the user's own servers declare about their terms and states.
func (b *binding) replicaCheckers() []checkers.Checker {
	s := b.scenario
	if !b.kind.guestServers {
		return nil
	}
	roles := map[int]string{}
	for server := s.System.Ensemble() + 1; server <= s.Servers; server++ {
		if role, _ := roleOf(s.service().Roles, server); role.kind() != nil {
			roles[server] = role.Name
		}
	}
	for _, next := range b.successors() {
		if next.Number < 0 {
			roles[-next.Number] = next.Role
		}
	}
	// A server may count terms for each shard, or declare a number that is no term.
	return []checkers.Checker{optional.Checker{Checker: runchecks.OneLeaderPerTerm(roles)}, runchecks.StatesAgree(roles)}
}

// signatureRoles returns the roles that signatures name. Apache's servers are left out, because
// their own checkers name causes.
func (b *binding) signatureRoles() runchecks.Roles {
	p := b.plan
	roles := runchecks.Roles{}
	for client := 1; client <= p.Clients; client++ {
		role, _ := roleOf(b.scenario.Roles, client)
		roles[client] = role.Name
	}
	for server := 1; p.GuestServers && server <= p.Servers; server++ {
		role, _ := roleOf(b.scenario.service().Roles, server)
		roles[history.ServerAsClient(server)] = role.Name
	}
	for _, next := range b.successors() {
		roles[next.Number] = next.Role
	}
	return roles
}

// All returns the checkers, in the order of their results.
func (set *CheckerSet) All() []checkers.Checker {
	return slices.Concat(set.own, set.service, set.always, set.cross.Checkers, set.cross.Models)
}

// Named returns the checker with the name, or nil.
func (set *CheckerSet) Named(name string) checkers.Checker { return runchecks.Named(set.All(), name) }

// CrossCheck adds the results of the cross-checks to an outcome that has those of the other checkers. The models
// search one in oneIn of the runs that pass. The plan's timing seed picks them, so a repeated run is judged alike.
func (set *CheckerSet) CrossCheck(log *history.Log, out *outcome.Outcome, oneIn uint64) {
	add := func(c outcome.Check) {
		if c.Verdict == outcome.Pass || c.Verdict == outcome.Fail {
			out.Checks = append(out.Checks, c)
		}
	}
	for _, c := range set.cross.Checkers {
		add(c.Check(log))
	}
	if len(out.Findings()) == 0 && oneIn > 1 && set.plan.Noise[0].Key%oneIn != 0 {
		return
	}
	for _, m := range set.cross.Models {
		add(crosscheck.Search(m, log))
	}
	if set.cross.Visibility == nil || len(out.Findings()) == 0 {
		return
	}
	visible := set.cross.Visibility(log)
	for i := range out.Checks {
		for k := range out.Checks[i].Findings {
			f := &out.Checks[i].Findings[k]
			f.Visible = visible(f)
		}
	}
}

// watch starts the service's Watcher for a run, which then judges facts as they are recorded.
func (set *CheckerSet) watch(w World) {
	for _, c := range set.always {
		if c, ok := c.(*watchChecker); ok {
			c.live = c.start(w)
			w.Log.WatchFact = c.live.See
		}
	}
}

// watchChecker is a service's Watcher as a checker.
type watchChecker struct {
	start func(World) Watcher
	world World
	live  Watcher // it has seen the run; nil: the facts are taken from the history
}

func (c *watchChecker) Name() string { return c.Check(&history.Log{}).Name }

func (c *watchChecker) Check(log *history.Log) outcome.Check {
	if c.live != nil {
		return c.live.Check()
	}
	about := c.world
	about.Log = log
	w := c.start(about)
	for i := range log.Facts {
		w.See(&log.Facts[i])
	}
	return w.Check()
}

// adaptToDataLoss leaves out the checkers of the servers, which need one history of transactions. It marks those of locks,
// barriers and queues, whose nodes are lost too, so that the judge can excuse what the loss explains.
func (set *CheckerSet) adaptToDataLoss() {
	ofServers := func(c checkers.Checker) bool { return runchecks.Named(ServerCheckers(), c.Name()) != nil }
	set.own, set.service = slices.DeleteFunc(set.own, ofServers), slices.DeleteFunc(set.service, ofServers)
	set.always = slices.DeleteFunc(set.always, func(c checkers.Checker) bool { return c.Name() != runchecks.ProcessChecker })
	set.cross = CrossChecks{}
	set.unchecked = append(set.unchecked, outcome.Unchecked{Name: "the servers in a run with data-loss", Reason: "their rules assume that committed data lasts"})
	for _, c := range append(slices.Concat(lockCheckers(), flowCheckers), guestchecks.Grants(), optional.Tokens(), optional.Herd()) {
		set.needData = append(set.needData, c.Name())
	}
}

func losesData(c fault.Clause) bool { return c.Kind.LosesData() }

// withoutUnused drops the checks that a partial scenario's program gave nothing to examine, provided that the run
// exercised the program. Otherwise they stay, and make the run vacuous.
func (b *binding) withoutUnused(checks []outcome.Check, log *history.Log) []outcome.Check {
	if !b.scenario.Partial || !b.exercisedProgram(checks, log) {
		return checks
	}
	return slices.DeleteFunc(checks, func(c outcome.Check) bool { return c.Verdict == outcome.Vacuous })
}

// exercisedProgram reports whether the service answered a guest, a guest evaluated an assertion, or a checker examined something that the program did.
//
// The servers' own checkers do not count: the probe client always gives them work. Nor does a failed check of a guest,
// which can fail by doing nothing at all; a test that accepts that finding has still tested nothing.
func (b *binding) exercisedProgram(checks []outcome.Check, log *history.Log) bool {
	guests, ofServers := b.kind.guestClients, append(ServerCheckers(), progress.Checker(progress.Bounds{}))
	if guests && (slices.ContainsFunc(log.Ops, runchecks.Answered) || runchecks.ClientAssertions(log) > 0) {
		return true
	}
	return slices.ContainsFunc(checks, func(c outcome.Check) bool {
		if c.Verdict == outcome.Vacuous || guests && c.Verdict == outcome.Fail {
			return false
		}
		return !slices.ContainsFunc(ofServers, func(x checkers.Checker) bool { return x.Name() == c.Name })
	})
}

// requiredOps is MinOps, except that programs may check themselves and record no operation: a real process by its exit code,
// and a Go program by t.Error. In a cluster without a probe it is then enough that a client has reached a server.
// Without clients, servers in Go must have reached each other.
func (b *binding) requiredOps(log *history.Log) int {
	s := b.scenario
	if s.MinOps != 1 || !s.service().traits().Serves || b.kind.probe != nil {
		return s.MinOps
	}
	inGo := b.kind.guests.HasInProcess()
	isCall := func(op history.Op) bool { return op.Kind == history.Operation }
	if inGo && (s.GuestChecks.Failed == nil || slices.ContainsFunc(log.Ops, isCall)) {
		return 1
	}
	connected := func(f history.Fact) bool {
		return f.Kind == history.Dialed && f.Guest.Error == "" && (f.Client > 0 || s.Clients == 0)
	}
	if s.Clients == 0 && !inGo || slices.ContainsFunc(log.Facts, connected) {
		return 0
	}
	return 1
}

// OfLiveness reports whether a plan has a checker with the name, and that has only rules of liveness.
func OfLiveness(s *Scenario, p *Plan, checker string) bool {
	c := s.CheckersFor(p).Named(checker)
	return c != nil && checkers.OfLiveness(c)
}
