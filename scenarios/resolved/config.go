package resolved

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/checkers/properties"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/internal/deploy"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/view"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// Scenario is what a run needs of a scenario, resolved for one plan.
type Scenario struct {
	Name string
	// Servers and Clients have the role of each process, at its number less one. A guest probe has the Probe role.
	Servers, Clients []Process
	Probe            Role
	Kinds            Kinds
	// Successors join those two lists when the first of them starts.
	Successors []Successor
	// GoClients says that the clients are real processes of a Go test.
	GoClients bool
	// AwaitsSilence lets a run go on for a call that stays open or has ceased, and for a hold that starves its waiters.
	// A program's own timeout may then end, so only a test that would fail on those waits for them.
	AwaitsSilence bool
	// Roles has the names of the clients' roles.
	Roles habits.Roles
	// RoleHosts returns the hosts of each role, and Addresses is where guests find the servers.
	RoleHosts func() map[string][]string
	Addresses []string
	Names     []string // the same with host names, if the plan gives those to the user's programs
	Port      net.Port
	Decode    guest.Decoder // nil: traffic is not recorded
	// Ensemble is how many servers of ZooKeeper run beside the user's, if their clients are observed. They come first.
	Ensemble int
	// Outside adds the resource outside the service. A world with guests always has it.
	Outside bool
	System  *deploy.System // nil unless the scenario is a file
	Startup Startup
	View    *view.View  // see NewView
	Secrets *secret.Set // nil without guests
	// Arguments has the text of each role's command and variables, if the scenario is a file.
	Arguments map[string]string

	Session, Settle time.Duration
	// Backoff is how much longer than usual a program may need after a long outage.
	Backoff time.Duration
	// LongestSession is the most that ZooKeeper's servers grant, if the plan's times follow sessions beyond FormerSessionLimit.
	LongestSession time.Duration
	// SessionPatience is how much longer than usual a real process may take to end, because of such a session.
	SessionPatience time.Duration
	// Quorum is nil unless deadlines are judged while a minority of the servers is away. Its FailOver is not known yet.
	Quorum *recorded.Quorum
	// Stock says which limits of a stock server get a warning.
	Stock Stock
	// DefaultSettle says that the scenario has not set its settle time.
	DefaultSettle bool
	// Properties are the user's, for which the run waits. It is nil if the plan promises them no progress.
	Properties *properties.Set
	// AllChecks says that the test wants a finding where others get a warning.
	AllChecks   bool
	GuestChecks GuestChecks
	AtEnd       []func(*history.End)

	DelayedPackages []string // see scenarios.Plan.Packages
}

// FormerSessionLimit is the longest session that servers granted up to engine 10. Tests have chosen their times for it.
const FormerSessionLimit = 10 * time.Second

// Stock selects warnings about what a program is allowed here, and would not be by a stock server of ZooKeeper.
type Stock struct {
	Refusals      bool // four-letter words, TTL nodes and many connections
	ShortSessions bool
}

// Startup says what can show that a system is ready.
type Startup struct {
	KnowsReadiness bool // something can
	HasSteps       bool // the start is more than starting all servers at once
	ProbeServes    bool // the probe, or else a write of the workload, stands in for a command that shows readiness
	// ServersStartLate says that only ZooKeeper is brought up. The user's servers start when the faults begin, as its clients would.
	ServersStartLate bool
	EarlyRoles       []string // the servers that are brought up all the same
}

// GuestChecks has the fields of scenarios.GuestChecks.
type GuestChecks struct {
	Patience, Converge time.Duration
	Strict             bool
	Failed             func() bool
	Writes             []Write
	// These two come from the settle time that a test of real processes has set, which can only lengthen the default times.
	LeastConverge, LeastRecovery time.Duration
	// Expects, if set, reports whether the test expects a violation of a rule. Name is that of a property, or empty.
	Expects func(rule, name string) bool
}

// Plan is what a run needs of a plan. Fields without a comment are those of scenarios.Plan.
type Plan struct {
	Seed             string
	Sim              sim.Config // the network, the disks and the plan's own noise
	Key              rng.Key    // of the first interval of that noise
	Root             *Root
	Servers, Clients int
	Idle             []int
	Duration         time.Duration
	Date             time.Time // never zero
	Schedule         guest.Schedule
	Faults           []fault.Clause
	Lasting          []fault.Clause // with times that count as those of Faults do
	Ops              []workloads.Op
	Driven           driver.Options
	Lull             Lull
	Habits           *habits.Wait

	Rules                         engine.Rules
	AwaitProgress, FollowSessions bool
	AimsAtZooKeeper, Previous     bool
	TCPBackoff                    bool // see scenarios.Knobs
}

// OpsOf returns the operations of one client, in order.
func (p *Plan) OpsOf(client int) (ops []workloads.Op) {
	count := 0
	for i := range p.Ops {
		if p.Ops[i].Client == client {
			count++
		}
	}
	ops = slices.Grow(ops, count)
	for i := range p.Ops {
		if p.Ops[i].Client == client {
			ops = append(ops, p.Ops[i])
		}
	}
	return ops
}

// IsIdle reports whether a client does nothing.
func (p *Plan) IsIdle(client int) bool { return slices.Contains(p.Idle, client) }

// GuestNumber is the inverse of history.ClientName. It returns 0 for any other name.
func (p *Plan) GuestNumber(name string) int {
	for client := history.ServerAsClient(p.Servers); client <= p.Clients; client++ {
		if history.ClientName(client) == name {
			return client
		}
	}
	return 0
}

// LeakWaits returns how long a run goes on after each census that shows a leak.
func (s *Scenario) LeakWaits() []time.Duration {
	return []time.Duration{30 * time.Second, max(90*time.Second, 8*s.Session), 0}
}
