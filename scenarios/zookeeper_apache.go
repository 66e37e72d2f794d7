package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/judge"
	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/apache"
	"github.com/zoobreak/zoobreak/scenarios/apachezk"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/scenarios/internal/runner"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/host/trap"
	"github.com/zoobreak/zoobreak/sim/host/trap/program"
	"github.com/zoobreak/zoobreak/workloads"
)

// Apache returns the scenario "apache", which tests Apache ZooKeeper itself. The error is that of OnApache; the scenario
// can then be described, but not run.
func Apache() (*Scenario, error) {
	s := apacheOnBuiltIn()
	return s, s.OnApache()
}

// apacheOnBuiltIn is that scenario on the built-in servers, where its faults are tuned.
func apacheOnBuiltIn() *Scenario {
	s := &Scenario{
		Name:    "apache",
		Summary: "three or five unmodified servers of Apache ZooKeeper, with faults at the leader and at followers that synchronize (needs Java and ZooKeeper)",
		Servers: fewVoters, Clients: 3, Duration: 10 * time.Second, Settle: 3 * time.Second, Session: 4 * time.Second,
		Checkers: ServerCheckers(), MinOps: 6, Policies: client.Policies(), DrawSettings: drawApacheSettings, Troubles: drawWith(patterns.ForApache),
	}
	s.Faults = fault.Menu{
		Servers: s.Servers, Clients: s.Clients, Max: 2, From: time.Second, Until: 8 * time.Second, Session: SyncLimit * Tick,
		Kinds: []fault.Kind{
			fault.Kill, fault.PowerLoss, fault.Pause, fault.Isolate, fault.Cut, fault.OneWay, fault.Halves, fault.Bridge, fault.SlowLink, fault.Reset, fault.SlowDisk,
		},
		Events: []string{fault.OnLooking, fault.OnEstablished, fault.OnSynced, fault.OnCommitted, fault.OnUnsynced},
	}
	s.Workloads = []Workload{
		{Name: "writers", Share: 2, Use: func(*Scenario, *Plan) {}, Draw: ofEachClient(workloads.DrawWrites)},
		{Name: "calls", Draw: ofEachClient(workloads.DrawCalls), Use: func(s *Scenario, _ *Plan) {
			s.Program, s.Checkers, s.Partial = workloads.Calls(), append(s.Checkers, checkers.Calls()), true
		}},
	}
	return s
}

// ofEachClient draws few operations, since each costs a real server milliseconds.
func ofEachClient(draw func(key rng.Key, client, count int, over time.Duration) []workloads.Op) func(rng.Key, *Plan) []workloads.Op {
	return func(key rng.Key, p *Plan) (ops []workloads.Op) {
		for c := 1; c <= p.Clients; c++ {
			ops = append(ops, draw(key.Int(uint64(c)), c, 24, time.Duration(p.Duration)*7/10)...)
		}
		return ops
	}
}

// drawApacheSettings gives some plans five servers, frequent snapshots, or a leader that synchronizes from its log files.
func drawApacheSettings(_ *Scenario, key rng.Key, p *Plan) {
	if key.Of("five").Chance(1, 8) {
		p.Servers = 5
	}
	if key.Of("snapshots").Chance(1, 4) {
		p.Knobs.SnapshotEvery = int(key.Of("every").Between(4, 30))
	}
	if key.Of("log").Chance(1, 6) {
		p.Knobs.CommitLog = int(key.Of("kept").Between(1, 8))
	}
}

// OnApache replaces the built-in servers of the scenario by unmodified ones of Apache ZooKeeper, which run as real processes
// on Linux. They are Debian's, or those in the directory that the variable ZOOBREAK_ZOOKEEPER_HOME names. A seed draws the
// same plan as before, without the faults and settings that only the built-in servers have, and with the settings of its root if it gets one. See docs/apache.md.
//
// The error says why the scenario cannot run on them, or what to install.
func (s *Scenario) OnApache() error {
	if s.systemKind().apache != nil {
		return nil
	}
	if s.System.Ensemble() > 0 {
		return s.dependOnApache()
	}
	if err := s.fitsApache(); err != nil {
		return err
	}
	classPath, err := apachezk.ClassPath()
	service := ZooKeeper()
	service.Server, service.Watch, service.Marks, service.Bugs, service.Canary = nil, nil, nil, nil, ""
	service.Survives, service.hooks = fault.NoDamage, apacheHooks{release: apachezk.Release(), forGuests: s.servesGuests()}
	// The plan says how many of them there are.
	service.Roles = []Role{{Name: "apache", Count: deploy.MaxEnsemble, Disk: true, SyncCommitsName: true, Command: &Command{
		Args: apache.Args(apachezk.Java(), classPath), Dir: "/simdisk",
	}}}
	fix, keeps := s.Fix, service.hooks.(apacheHooks).keepsSettings
	s.Service, s.Fix = service, func(p *Plan) {
		if fix != nil {
			fix(p)
		}
		if !keeps(p) {
			p.Knobs, p.Modes = p.Knobs.onApache(), Modes{}
		}
	}
	return cmp.Or(trap.Available(), err)
}

func (s *Scenario) fitsApache() error {
	switch service := s.service(); {
	case service.guestServers() || service.definesOperations() || service.Raw || s.RecordsFrames:
		return errors.New("only the built-in ZooKeeper servers, used through a client library, can be replaced by Apache's")
	case s.Initial != nil:
		return errors.New("imported data needs the built-in servers; Apache's start empty")
	}
	return apacheHooks{}.admit(&Plan{Servers: s.Servers, Observers: s.Observers, Spares: s.Spares})
}

// needsBuiltInServers reports whether a fault reaches into a server, or replaces its address or its data.
func needsBuiltInServers(c fault.Clause) bool {
	ofServers := c.Kind == fault.Stall && c.Stage != fault.Goroutine
	return ofServers || c.Kind == fault.Move || c.Kind.LosesData() || c.Kind.Damages()
}

// onApache returns the knobs of the network and the disks, and those that are settings of Apache's servers too.
func (k Knobs) onApache() Knobs {
	return Knobs{
		Window: k.Window, Retransmission: k.Retransmission, Connect: k.Connect, TCPBackoff: k.TCPBackoff,
		SnapshotEvery: k.SnapshotEvery, CommitLog: k.CommitLog, ContainerCheck: k.ContainerCheck,
	}
}

// apacheHooks implements observedHooks.
type apacheHooks struct {
	release string // of ZooKeeper
	sweep   bool   // the servers have modes and observer masters, and each start removes old snapshots and logs
	// forGuests says that their clients are guests.
	forGuests bool
}

// keepsSettings reports whether a plan has all the settings of its test. Those that Apache's servers lack then get a warning.
func (h apacheHooks) keepsSettings(p *Plan) bool { return h.forGuests && !p.rules().IgnoredSettings }

func (h apacheHooks) admit(p *Plan) error {
	switch i := slices.IndexFunc(p.Faults, needsBuiltInServers); {
	case p.Servers-p.Observers-p.Spares < 2:
		return errors.New("an ensemble of Apache's servers needs at least 2 voters: the committed order is read from the traffic between them")
	case p.Spares > 0 && !p.Modes.Reconfig:
		return errors.New("spares: Apache's servers have them only in apache-sweep, with modes.reconfig")
	case i >= 0:
		return fmt.Errorf("faults[%d]: %s: that needs the built-in servers, and these are Apache's", i, p.Faults[i])
	case h.keepsSettings(p):
	case p.Knobs != p.Knobs.onApache():
		return errors.New("knobs: Apache's servers have only the knobs window, retransmission, connect, snapshot_every, commit_log and container_check")
	case h.sweep:
		return p.Modes.admitToSweep()
	case p.Modes.chosen() != Modes{}:
		return errors.New("modes: Apache's servers have them only in apache-sweep")
	}
	return nil
}

func (h apacheHooks) prepare(b *binding, w runner.Access, about *World) runner.Hooks {
	s, p := b.scenario, b.plan
	settings := b.apacheSettings(about.Servers)
	settings.Release, settings.Rules = h.release, b.rules
	settings.ListsLeaves, settings.FixedBoots = p.Root == nil, p.Root != nil && p.Root.FixedBoots
	settings.Observers, settings.Spares, settings.UpgradesAtRestart = p.Observers, p.Spares, !p.Previous
	if h.sweep {
		settings.Purge, settings.ObserverMasters, settings.Reconfig, settings.FirstRelease = true, true, p.Modes.Reconfig, string(p.Modes.ZooKeeper)
	}
	return apacheRun{Run: apache.NewRun(settings, apache.World{Sim: w.World, Settle: s.Settle, Pass: w.Pass, Report: w.Report, Warn: w.Warn})}
}

// apacheSettings returns what the knobs and modes of a plan say to Apache's servers.
func (b *binding) apacheSettings(hosts []string) apache.Settings {
	k, m := b.plan.Knobs, b.plan.Modes
	return apache.Settings{
		Hosts: hosts, Tick: Tick, InitLimit: InitLimit, SyncLimit: SyncLimit,
		SnapCount: k.SnapshotEvery, CommitLogCount: k.CommitLog, ContainerCheck: time.Duration(k.ContainerCheck),
		MinSession: time.Duration(k.MinSession), MaxSession: cmp.Or(min(time.Duration(k.MaxSession), b.longestSession()), b.longestSession()),
		SkipACL: m.SkipACL, ReadOnly: m.ReadOnly, LocalSessions: m.LocalSessions, UpgradeSessions: m.UpgradeSessions,
	}
}

// apacheRun is the hooks of one run.
type apacheRun struct {
	runner.NoHooks
	*apache.Run
}

func (apacheHooks) adapt(set *CheckerSet) {
	own := apache.Checkers(set.rules)
	replaced := func(c checkers.Checker) bool { return runchecks.Named(own, c.Name()) != nil }
	set.own, set.service = slices.DeleteFunc(set.own, replaced), append(slices.DeleteFunc(set.service, replaced), own...)
	for i, c := range set.always {
		if c.Name() == runchecks.ProcessChecker {
			set.always[i] = apache.WithoutServerExits{Checker: c}
		}
	}
}

// conclude tells the judge what is known of Apache's servers. The checkers were written for the built-in ones.
func (apacheHooks) conclude(set *CheckerSet, log *history.Log, out *outcome.Outcome, run *judge.Run) {
	out.Unchecked = slices.Clone(apache.Unchecked)
	judge.Unread(out, outcome.Unchecked{Name: apache.LogChecker, Reason: "the servers have logged nothing, so only their exits and acknowledgements were checked"})
	apache.NameSkippedReplies(log, out)
	run.UnseenExpiry = func(f outcome.Finding) bool { return apache.NeedsUnseenExpiry(log, f) }
	broken := slices.ContainsFunc(out.Checks, func(c outcome.Check) bool {
		return runchecks.Named(ServerCheckers(), c.Name) != nil && (c.Verdict == outcome.Fail || c.Verdict == outcome.Unknown)
	})
	if !broken { // a test of a user's program is not failed by what the ensemble gets over
		run.TransientServer = func(f outcome.Finding) bool { return set.kind.guestClients && apache.IsTransient(f.Signature) }
		return
	}
	// These would only repeat that under other names.
	dependent := slices.Concat(set.cross.Checkers, set.cross.Models, []checkers.Checker{checkers.Calls(), runchecks.Programs{}})
	run.BrokenServers = func(f outcome.Finding) bool { return runchecks.Named(dependent, f.Checker) != nil }
	for _, c := range out.Checks {
		if runchecks.Named(dependent, c.Name) != nil {
			noteUnchecked(out, outcome.Unchecked{Name: c.Name, Reason: "it assumes correct servers"})
		}
	}
}

// dependOnApache makes Apache's servers of the ensemble that runs beside the user's. They are not checked.
func (s *Scenario) dependOnApache() error {
	if s.Initial != nil {
		return errors.New("imported data needs the built-in servers; Apache's start empty")
	}
	classPath, err := apachezk.ClassPath()
	service := *s.Service
	service.Server, service.Roles = nil, slices.Clone(service.Roles)
	ensemble := &service.Roles[0]
	ensemble.Disk, ensemble.SyncCommitsName = true, true
	ensemble.Command = &Command{
		Args: apache.Args(apachezk.Java(), classPath), Dir: program.DiskDir, Files: s.bind(&Plan{}).apacheFiles(),
		Patterns: []Pattern{{Match: "Have quorum of supporters", Declare: "leads"}},
	}
	s.Service = &service
	return cmp.Or(trap.Available(), err)
}

// apacheFiles returns the files of those servers in a plan.
func (b *binding) apacheFiles() map[string]string {
	var hosts []string
	for i := 1; i <= b.scenario.System.Ensemble(); i++ {
		hosts = append(hosts, sim.ServerHost(i))
	}
	settings := b.apacheSettings(hosts)
	settings.MaxSession = cmp.Or(settings.MaxSession, deploy.MaxSession)
	return settings.Files("${ZOOBREAK_INSTANCE}")
}

// configureApacheBeside gives those servers the settings of a plan.
func (b *binding) configureApacheBeside(servers []resolved.Process) {
	if b.scenario.service().Server != nil || b.rules.IgnoredSettings {
		return
	}
	for _, server := range servers[:b.scenario.System.Ensemble()] {
		server.Command.Files = b.apacheFiles()
	}
}

// apacheDirs returns the directory of an unpacked release, if a command uses it. Each user has it elsewhere.
func (s *Scenario) apacheDirs() []string {
	home := apachezk.Home()
	if home == "" {
		return nil
	}
	for _, r := range s.commandRoles() {
		if slices.ContainsFunc(r.Command.Args, func(arg string) bool { return strings.Contains(arg, home+"/") }) {
			return []string{home}
		}
	}
	return nil
}
