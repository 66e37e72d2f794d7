package patterns

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/workloads"
)

// System is all that patterns know of what is tested, whether a file or a Go test describes it.
type System struct {
	Name     string     // of the scenario
	Menu     fault.Menu // the scenario's fault set
	PlanMenu fault.Menu // the same, with the servers of the plan and a mark at each operation
	Gate     Gate

	Servers, Clients           int
	Usual, Settle              time.Duration // the duration of a plan that is not lengthened, and the time after it
	GuestServers, GuestClients bool
	Serves                     bool // roles of the servers answer in a protocol of their own
	UsesZooKeeper              bool // the clients are those of ZooKeeper
	ControlledServers          bool // faults reach their processes, and not only their network
	UnknownTimeouts            bool // the programs choose their own sessions and leases
	Writer                     bool // a background writer changes nodes

	// Users, if set, has the number in the history of each client that rows can name. A server of the user can be one.
	Users []int
	// Seen is what runs have shown of the programs. It is nil for a plan that is drawn without any.
	Seen *Observation

	Roles    []Role // of the servers that patterns aim at
	Actions  []Action
	Deployed []Deployed

	Defaults       bool  // the user has not chosen the kinds of faults
	Strong         bool  // the seed is
	Thorough       bool  // the seed has all that production can do
	PausesClients  bool  // the seed may pause clients
	KillsClients   bool  // the seed may kill clients
	CrashAtStartup []int // the servers that may crash during their first start
	HealsQuorum    bool  // only a quorum of the servers is healed

	Threads  bool        // the user has asked for slow threads
	Threaded []fault.Who // the hosts that can have them, if Threads or Thorough is set

	LostReplies bool // the user has asked for that mode, in an existing test
	// EndlessStartup says that no connection or declaration is expected to end the start-up, which may thus be the whole program.
	EndlessStartup bool

	RecipeCalls []workloads.Op // the plan's operations, if they use the whole API of a built-in recipe

	Story []fault.Clause // what Scenario.Story has drawn for the seed
	// Tailor is set by a built-in scenario that aims at its own operations or servers. It replaces the basic faults.
	Tailor func(key rng.Key, basic []fault.Clause) []fault.Clause
}

// Role is a role of servers.
type Role struct {
	Servers []int
	Needed  bool // other servers depend on it
}

// Action is something that an operator does.
type Action struct {
	Name    string
	Kind    fault.Kind
	Targets []fault.Who // each is as likely as the others
}

// Need is a condition under which a pattern applies.
type Need struct {
	Text string // for the command explain; empty if it goes without saying
	Met  func(*System) bool
}

var (
	needsDefaults  = Need{"default kinds", func(s *System) bool { return s.Defaults }}
	needsZooKeeper = Need{"", func(s *System) bool { return s.UsesZooKeeper }}
	// A Go test that clears Scenario.Production gets only the basic faults and its own.
	needsCluster = Need{"", func(s *System) bool { return s.Serves && s.Menu.Max > 0 && (s.Defaults || s.Gate.Listed) }}
	needsTargets = Need{"", func(s *System) bool { return len(s.Roles) > 0 }}
	needsFaults  = Need{"", func(s *System) bool { return s.Menu.Max > 0 }}
	needsClients = Need{"clients", func(s *System) bool { return s.Clients > 0 && s.GuestClients }}
	needsPeers   = Need{"2 hosts", func(s *System) bool { return s.Servers+s.Clients >= 2 }}
	needsRoles   = Need{"2 roles of servers", func(s *System) bool { return len(s.Roles) >= 2 }}
	needsDisks   = Need{"disks", func(s *System) bool { return slices.Contains(s.Menu.Points, fault.OnDiskCall) }}
	needsActions = Need{"actions", func(s *System) bool { return len(s.Actions) > 0 }}
)

func needsServers(n int) Need {
	return Need{fmt.Sprintf("%d servers", n), func(s *System) bool { return s.Servers >= n }}
}

// needsKind is met if the fault set has any of the kinds.
func needsKind(kinds ...fault.Kind) Need {
	var names []string
	for _, k := range kinds {
		names = append(names, "`"+string(k)+"`")
	}
	return Need{strings.Join(slices.Compact(names), " or "), func(s *System) bool { return slices.ContainsFunc(kinds, s.has) }}
}

func (s *System) meets(needs []Need) bool {
	return !slices.ContainsFunc(needs, func(n Need) bool { return !n.Met(s) })
}

func (s *System) has(k fault.Kind) bool { return slices.Contains(s.Menu.Kinds, k) }

// sparesSetUp reports whether a test relies on having no fault before Menu.From. It has then left out the default patterns, or
// has chosen a later time than that of clients by default. Beside the user's servers the default is later, so that says nothing.
func (s *System) sparesSetUp() bool { return !s.Defaults || s.Users == nil && s.Menu.From > s.Usual/20 }

// aimed adapts new faults to a cluster that has only one server.
func (s *System) aimed(faults []fault.Clause) []fault.Clause {
	if s.Serves && s.Servers == 1 {
		aimAtOnlyServer(faults)
	}
	return faults
}
