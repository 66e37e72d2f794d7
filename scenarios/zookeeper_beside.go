package scenarios

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/optional"
	guestchecks "github.com/zoobreak/zoobreak/checkers/programs"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/scenarios/apache"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/workloads"
)

// This file runs and checks the clients of a ZooKeeper beside the user's servers.

// withEnsemble returns the service with the built-in clients of that ensemble, which are its probe and the background writer,
// and the hooks of the run.
func (b *binding) withEnsemble(a runner.Access, about *World) (*Service, runner.Hooks) {
	s := b.scenario
	service, hosts := *s.service(), about.Servers[:s.System.Ensemble()]
	service.Client = func(w World, id int, ops []workloads.Op) sim.Boot {
		w.Servers, w.Session = hosts, max(w.Session, ensembleProbeSession)
		return bootWriter(w, id, ops)
	}
	if b.rules.EnsembleIsUnobserved {
		about.MaxSessions = nil
	}
	if b.observedEnsemble() == 0 {
		return &service, runner.NoHooks{}
	}
	service.Probe, about.Guests = probeWrites, true
	if service.Server != nil {
		return &service, runner.NoHooks{}
	}
	settings := apache.Settings{Release: apachezk.Release(), Hosts: hosts, Tick: Tick, InitLimit: InitLimit, SyncLimit: SyncLimit, Rules: b.rules}
	settings.LocalSessions = b.plan.Modes.LocalSessions && b.hasGuestModes()
	world := apache.World{Sim: a.World, Settle: s.Settle, Pass: a.Pass, Report: a.Report, Warn: a.Warn}
	return &service, besideApache{Beside: apache.NewBeside(settings, world)}
}

// ensembleProbeSession is the least timeout of those clients.
const ensembleProbeSession = 4 * time.Second

// besideApache is the hooks of a run whose ensemble is Apache's.
type besideApache struct {
	runner.NoHooks
	apache.Beside
}

// addEnsembleCheckers adds the checkers of ZooKeeper's clients that the set lacks. The rules that need no declaration are
// optional, because real servers keep several sessions on purpose.
func (set *CheckerSet) addEnsembleCheckers() {
	ofRecipes := []checkers.Checker{
		guestchecks.Declarations(), guestchecks.Waiters(), guestchecks.Grants(), checkers.Phantom(), checkers.Orphan(), checkers.Lock(),
	}
	for _, c := range ofRecipes {
		if set.Named(c.Name()) == nil {
			set.service, set.forEnsemble = append(set.service, c), append(set.forEnsemble, c)
		}
	}
	for i, c := range set.service {
		if c.Name() == guestchecks.Leaks().Name() {
			set.service[i] = runchecks.LeaksOf(c, false)
		}
	}
	set.service = append(set.service, optional.Checker{Checker: runchecks.LeaksOf(guestchecks.Clients(), true), OnRequest: true})
}

// ensembleRoles returns, by the numbers of their processes, the roles that may use the ensemble.
func (set *CheckerSet) ensembleRoles() runchecks.EnsembleUsers {
	s, users := set.scenario, runchecks.EnsembleUsers{}
	if set.observedEnsemble() == 0 {
		return nil
	}
	for server := s.System.Ensemble() + 1; server <= set.plan.Servers; server++ {
		role, _ := roleOf(s.service().Roles, server)
		users[history.ServerAsClient(server)] = runchecks.EnsembleUser{Role: role.Name, Logged: role.declaresFromLog()}
	}
	for client := 1; client <= set.plan.Clients; client++ {
		role, _ := s.clientRole(client)
		users[client] = runchecks.EnsembleUser{Role: role.Name}
	}
	return users
}

// declaresFromLog reports whether a pattern of the role makes a declaration that is checked against ZooKeeper.
func (r Role) declaresFromLog() bool {
	return r.Command != nil && slices.ContainsFunc(r.Command.Patterns, func(p Pattern) bool { return runchecks.IsAboutZooKeeper(p.Declare) })
}

// loggedOnly selects the findings that rest only on what processes have logged, or have not declared.
func (set *CheckerSet) loggedOnly(log *history.Log) judge.Selection {
	users := set.ensembleRoles()
	if users == nil || set.scenario.Settings.AllChecks {
		return nil
	}
	ofSessions := slices.Concat(lockCheckers(), flowCheckers, []checkers.Checker{guestchecks.Declarations(), guestchecks.Waiters(), guestchecks.Grants()})
	certain := map[string]outcome.Check{}
	return func(f outcome.Finding) bool {
		c := set.Named(f.Checker)
		if c == nil || runchecks.Named(ofSessions, f.Checker) == nil {
			return false
		}
		if _, known := certain[f.Checker]; !known {
			certain[f.Checker] = c.Check(users.Certain(log, runchecks.Named(set.forEnsemble, f.Checker) != nil))
		}
		return !slices.ContainsFunc(certain[f.Checker].Findings, func(other outcome.Finding) bool { return other.Rule == f.Rule })
	}
}
