package deploy

import (
	"net/url"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/secret"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// ZooKeeper names the role of the ensemble that runs beside the user's servers.
const ZooKeeper = "zookeeper"

// MaxSession is the longest session that it grants, as with ZooKeeper's usual tick.
const MaxSession = 40 * time.Second

// System is what a scenario file says about its programs as a whole.
type System struct {
	Roles []Role // the servers, and then the clients, in the order of their numbers
	// Setup and Ready are the arguments of commands. Each is repeated until it succeeds: Setup once the servers are up, and
	// Ready after it. They run in Dir, with the variables of Env.
	Setup, Ready []string
	Dir          string
	Env          []string
	// RelativePaths are the directories and commands that the file gives relative to Dir, and that roles have as absolute paths.
	RelativePaths []string
	// Check, if set, runs like Setup, but once, after the system has recovered. The run fails unless it succeeds.
	Check []string
	// These describe the commands that are shell scripts. They are nil for others.
	SetupScript, ReadyScript, ProbeScript, CheckScript *Script
	// ReadyAt replaces Ready by a port or a URL.
	ReadyAt *Endpoint
	// AwaitsReport replaces Ready by a process's report that its set-up is complete. Clients then start first.
	AwaitsReport bool
	// Timeout is how long all of that may take. 0 is the default.
	Timeout time.Duration
	// StartupCrashes makes some plans crash servers during their first start.
	StartupCrashes bool
	// OnlyListedKinds says that the file lists the kinds of faults.
	OnlyListedKinds bool
	// Actions are what operators do while faults happen.
	Actions []Action
	// Workload, if set, is the ready workload that the last role of clients runs.
	Workload *driver.Config
	// Tools, if set, has the container of the commands that belong to no role.
	Tools container.Group
	// ProbesContainers says that the servers' ports and health checks stand in for a probe.
	ProbesContainers bool
	// ExpectsCrash says that the file expects the rule process-crash to be violated.
	ExpectsCrash bool
	// Compose is nil unless roles come from a Compose file.
	Compose *Compose
	// HasGoClients says that a test has added clients that are Go functions. They take no part in the start.
	HasGoClients bool
	// Packages names the jars and installed packages whose lines reports show as the user's.
	Packages []string
	// TimeLimit, if set, replaces the time that a client has to finish after the faults.
	TimeLimit time.Duration
	// Written has all texts of the file, any of which may contain a password.
	Written []secret.Value
	// Warnings are the likely mistakes in the file.
	Warnings []error
	// FixedDuration is the file's duration under the rule FixedDefaultDuration.
	FixedDuration time.Duration
}

// Role is how the processes of one role start.
type Role struct {
	Name       string
	Count      int // 0 with a Task
	Server     bool
	Dependency bool // it is the ensemble of ZooKeeper beside the user's servers
	UnderTest  bool // it is that ensemble in a file that has only clients
	Spared     bool // no fault selects its processes

	Init       []string  // runs once on each host, before the first start
	Ready      []string  // succeeds if one process is ready
	ReadyAt    *Endpoint // replaces Ready
	Task       *Task     // if set, the role runs only this, and is neither a server nor a client
	DependsOn  []string  // the roles that are ready before it starts
	Sequential bool      // each process starts when the one before it is ready

	// These replace Init and Containers for its previous version, if it has them.
	PreviousInit       []string
	PreviousContainers container.Group

	InitScript, ReadyScript, TaskScript *Script // as those of a System

	Surge   Surge
	Volumes []Volume
	Root    bool // its programs start as root

	Containers    container.Group // nil for installed programs
	HealthAwaited bool            // their health checks must pass before the next roles start
}

// ShowsReadiness reports whether the file says how to see that the role is ready.
func (r Role) ShowsReadiness() bool { return r.Ready != nil || r.ReadyAt != nil || r.Task != nil }

// Endpoint is a port that accepts connections, or a URL that answers with a status below 400, when a process is ready.
type Endpoint struct {
	Role     string
	Instance int // 0: each process of the role
	Port     uint16
	URL      *url.URL // nil for a port
}

// Task is a command that runs once during the start. Its role is ready when it has exited with 0.
type Task struct {
	Args, Env []string
	Dir       string
	Files     map[string]string
	Disk      bool
}

// Volume is a directory that all processes share whose roles have a volume of that name.
type Volume struct {
	Name, Path string
	Bind       bool // Name is a real path instead; such a one becomes part of a container before any run
	ReadOnly   bool // of a bind mount
}

// ShowsReadiness reports whether the file says how to see that the whole system is ready.
func (s *System) ShowsReadiness() bool { return s.Ready != nil || s.ReadyAt != nil || s.AwaitsReport }

// HasSteps reports whether a start involves more than starting all servers at once.
func (s *System) HasSteps() bool {
	return s.Setup != nil || s.HasContainerServers() || s.ShowsReadiness() || slices.ContainsFunc(s.Roles, func(r Role) bool {
		return r.Dependency || r.Init != nil || r.PreviousInit != nil || r.ShowsReadiness() || len(r.DependsOn) > 0
	})
}

// StartsUnchecked reports whether the user's servers all start at once, and nothing of the file waits for any of them.
func (s *System) StartsUnchecked() bool {
	if s.Setup != nil || s.Workload != nil || s.HasGoClients || s.HasContainerServers() || s.ShowsReadiness() {
		return false
	}
	return !slices.ContainsFunc(s.Roles, func(r Role) bool {
		waits := slices.ContainsFunc(r.DependsOn, func(other string) bool { return other != ZooKeeper })
		return waits || r.Init != nil || r.PreviousInit != nil || r.ShowsReadiness()
	})
}

// ReadyWorkload returns the Workload, or nil if there is no system.
func (s *System) ReadyWorkload() *driver.Config {
	if s == nil {
		return nil
	}
	return s.Workload
}

// HasJobs reports whether there is a workload of jobs.
func (s *System) HasJobs() bool { return s != nil && s.Workload != nil && s.Workload.HasWorkers() }

// Ensemble returns how many servers of ZooKeeper there are. They are the first servers.
func (s *System) Ensemble() int {
	if s == nil || len(s.Roles) == 0 || !s.Roles[0].Dependency {
		return 0
	}
	return s.Roles[0].Count
}

// SparesAllThatNeedZooKeeper reports whether some roles depend on the ensemble, and faults may hit none of them.
func (s *System) SparesAllThatNeedZooKeeper() bool {
	needing := slices.DeleteFunc(slices.Clone(s.Roles), func(r Role) bool { return r.Task != nil || !slices.Contains(r.DependsOn, ZooKeeper) })
	return len(needing) > 0 && !slices.ContainsFunc(needing, func(r Role) bool { return !r.Spared })
}

// Numbers returns the numbers of a role's processes among the servers, or among the clients.
func (s *System) Numbers(role Role) (numbers []int) {
	first := 1
	for _, r := range s.Roles {
		if r.Name == role.Name {
			break
		}
		if r.Server == role.Server {
			first += r.Count
		}
	}
	for i := range role.Count {
		numbers = append(numbers, first+i)
	}
	return numbers
}

// Dependencies returns, by number, the servers that each server depends on. The system may be nil.
func (s *System) Dependencies() map[int][]int {
	if s == nil {
		return nil
	}
	all := map[int][]int{}
	for _, r := range s.Roles {
		for _, other := range s.Roles {
			if !r.Server || !other.Server || !slices.Contains(r.DependsOn, other.Name) {
				continue
			}
			for _, server := range s.Numbers(r) {
				all[server] = append(all[server], s.Numbers(other)...)
			}
		}
	}
	return all
}

// StartsEarly reports whether a role starts before the system is ready.
func (s *System) StartsEarly(role Role) bool {
	return role.Server || role.ShowsReadiness() || slices.ContainsFunc(s.Roles, func(r Role) bool { return slices.Contains(r.DependsOn, role.Name) })
}

// Stages groups the roles, so that each depends only on roles of earlier stages. The ensemble is a stage of its own.
// Stuck are the roles that are in a cycle, or depend on one.
func (s *System) Stages() (stages [][]Role, stuck []Role) {
	stuck = slices.Clone(s.Roles)
	if len(stuck) > 0 && (stuck[0].Dependency || stuck[0].UnderTest) {
		stages, stuck = [][]Role{{stuck[0]}}, stuck[1:]
	}
	for {
		var stage, rest []Role
		for _, r := range stuck {
			if slices.ContainsFunc(stuck, func(other Role) bool { return slices.Contains(r.DependsOn, other.Name) }) {
				rest = append(rest, r)
			} else {
				stage = append(stage, r)
			}
		}
		if stage == nil {
			return stages, stuck
		}
		stages, stuck = append(stages, stage), rest
	}
}
