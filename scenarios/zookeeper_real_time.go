package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/scenarios/apache"
	"github.com/zoobreak/zoobreak/scenarios/internal/deployment"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
)

// AdmitRealTime says why the scenario cannot run in real time, if it cannot.
func AdmitRealTime(s *Scenario) error {
	switch kind := s.systemKind(); {
	case kind.guestServers:
		return errors.New("it has servers of its own")
	case !kind.commands || kind.guests.HasInProcess():
		return errors.New("its clients are no commands")
	case !s.servesGuests() || s.Servers == 0:
		return errors.New("it has no ensemble")
	case s.hasVolumes():
		return errors.New("it has volumes")
	case kind.probe != nil || s.System != nil && (s.System.HasSteps() || s.System.Check != nil || len(s.System.Actions) > 0):
		return errors.New("it has commands besides those of its clients")
	}
	for _, r := range s.Roles {
		p, err := deployment.Program(r.forRunner())
		if err != nil {
			return err
		}
		installs := slices.ContainsFunc(p.Files, func(f program.File) bool { return path.IsAbs(f.Name) })
		if p.Container != nil || installs || p.WorkDir != p.Dir && !program.OnDisk(p.WorkDir) {
			return fmt.Errorf("the role %s has an image, or a simulated file or directory outside %s", r.Name, program.DiskDir)
		}
	}
	return nil
}

// StandaloneSettings returns those of one Apache server that stands for the plan's ensemble.
func StandaloneSettings(s *Scenario, p *Plan) (apache.Settings, error) {
	p = s.withSessionLimits(p)
	settings := s.bind(p).apacheSettings(p.world().Servers)
	settings.MinSession = cmp.Or(settings.MinSession, minSession)
	settings.MaxSession = cmp.Or(settings.MaxSession, time.Duration(p.Knobs.MaxSession), usualLongest)
	if m := p.Modes; m.ReadOnly || m.LocalSessions || m.Quotas {
		return settings, errors.New("read-only mode, local sessions and quotas need the built-in servers")
	}
	if k := p.Knobs; k.FirstSequence != 0 || k.FirstVersion != 0 || k.MaxFrame != 0 || k.NeverUsed != 0 {
		return settings, errors.New("the knobs first_sequence, first_version, max_frame and never_used need the built-in servers")
	}
	return settings, s.fitsApache()
}

// RunInRealTime is Run on plain processes. If the finding with the signature cannot go away again, the run ends once that shows.
func RunInRealTime(s *Scenario, p *Plan, signature string, rt runner.RealTime, output func(history.OutputLine)) *outcome.Outcome {
	b := s.bind(s.withSessionLimits(p).inRealTime())
	options := runner.Options{History: true, RealTime: rt}
	options.Debugging.Print = output
	options.NewService = func(a runner.Access) runner.Service {
		rt.Drive(a.World)
		service := b.newService(Options{History: true}, a)
		builtIn := service.Server
		service.Server = func(id int) sim.Boot { return rt.Server(id, builtIn(id)) }
		return service
	}
	if rule, _, _ := strings.Cut(signature, ":"); slices.Contains(finalRules, rule) {
		options.Decided = func(log *history.Log) bool {
			var out outcome.Outcome
			set := b.checkers()
			set.settle(log, &out, set.check(log, &out))
			_, shows := out.Find(signature)
			return shows
		}
	}
	out, _ := runner.Run(b.forRunner(nil), b.planForRunner(), options)
	out.Exact = false
	return out
}

// finalRules are those whose violation no later event excuses.
var finalRules = []string{string(recorded.Always), string(history.Crashed), string(history.DeclaredFailure)}

// inRealTime returns the plan without what only a simulated process has, and with more time for its triggers.
func (p *Plan) inRealTime() *Plan {
	q := *p
	q.Root, q.Mixed, q.Knobs.HostNames, q.Faults = nil, 0, false, nil
	q.realTime = true
	for _, c := range p.Faults {
		if c.Before > 0 {
			c.Before += clock.Span(runner.RealGrace)
		}
		q.Faults = append(q.Faults, c)
	}
	return &q
}

// leaveOutServers removes the checks of the ensemble. In real time it is not under test, and may be one server of Apache's.
func (set *CheckerSet) leaveOutServers() {
	ofServers := func(c checkers.Checker) bool {
		_, watches := c.(*watchChecker)
		return watches || runchecks.Named(ServerCheckers(), c.Name()) != nil
	}
	set.own, set.service = slices.DeleteFunc(set.own, ofServers), slices.DeleteFunc(set.service, ofServers)
	set.always, set.cross = slices.DeleteFunc(set.always, ofServers), CrossChecks{}
}
