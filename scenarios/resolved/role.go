package resolved

import (
	"cmp"
	"strconv"
	"time"

	"github.com/zoobreak/zoobreak/checkers/runchecks"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/container"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/workload"
)

// Role is a scenarios.Role with its kind and its traits.
type Role struct {
	Name  string
	Count int
	Kind  *Kind // nil: its processes are built in
	Traits

	Run     func(*guest.Process)
	RunOps  func(*guest.Process, []workloads.Op)
	Probe   func(*guest.Process) error
	Command *Command

	Disk, SyncCommitsName bool
}

// Process is one process of a role.
type Process struct {
	Role
	Instance int // from 1
}

// Command is a scenarios.Command, with the ending that a plan gives it.
type Command struct {
	Args, Env []string
	Dir       string
	Files     map[string]string
	Patterns  []Pattern
	Finish    bool
	Verbatim  bool // ${NAME} in its texts is no variable
	Instance  int  // if set, the value of ZOOBREAK_INSTANCE, in place of the process's own number

	Containers container.Group
	Previous   *Command // may be nil
}

// Pattern is a scenarios.Pattern.
type Pattern struct{ Match, Declare string }

// HostName returns the name of a process's host, which its resolver knows.
func HostName(role string, instance int) string {
	return cmp.Or(role, "client") + strconv.Itoa(instance)
}

// DrivenRole returns the role of the workload's clients.
func (s *Scenario) DrivenRole() Role { return s.Clients[s.plannedClients()-1].Role }

// plannedClients leaves out the successors.
func (s *Scenario) plannedClients() int {
	for _, next := range s.Successors {
		if next.Number > 0 {
			return next.Number - 1
		}
	}
	return len(s.Clients)
}

// IsDriven reports whether the guest with a number in the history is a client of a workload, or its final reader.
func (s *Scenario) IsDriven(index int) bool {
	last := s.plannedClients()
	return s.System.ReadyWorkload() != nil && (index == runchecks.ProbeClient || last-s.DrivenRole().Count < index && index <= last)
}

func (s *Scenario) HasJobs() bool {
	c := s.System.ReadyWorkload()
	return c != nil && c.Kind == workload.Jobs
}

// IsWorker reports whether a client may be taking jobs, and so must outlive the faults.
func (s *Scenario) IsWorker(client int) bool { return s.HasJobs() && !s.IsDriven(client) }

// ProbeHost is the machine of the probe. No fault selects it.
const ProbeHost = "10.0.2.1"

// WarmUp is how long the servers run before the first client: programs are started when
// the service is up, and many take "no server" at their first call for an answer.
const WarmUp = 500 * time.Millisecond
