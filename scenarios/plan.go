package scenarios

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"github.com/zoobreak/zoobreak/checkers/habits"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/workloads"
	"github.com/zoobreak/zoobreak/workloads/driver"
)

// PlanVersion is the version of the plan format that this code writes.
const PlanVersion = 1

// Plan is one drawn instance of a scenario: everything that a run depends on, as data.
// Equal plans of an exact scenario run alike, event for event. Plans can be edited.
type Plan struct {
	// OtherRules replaces those of the plan's engine, for the test that each rule is guarded by a pin.
	OtherRules *engine.Rules `json:"-"`

	realTime bool // its clients are plain processes

	Version        int            `json:"version"`
	Scenario       string         `json:"scenario"`
	Service        string         `json:"service,omitempty"` // a custom one, which defines the operations
	GuestServers   bool           `json:"guest_servers,omitempty"`
	Seed           string         `json:"seed"` // the plan was drawn from it; only a label from then on
	Noise          Noise          `json:"noise,omitzero"`
	Servers        int            `json:"servers"`
	Observers      int            `json:"observers,omitempty"` // the last ones of the servers: they have no vote
	Spares         int            `json:"spares,omitempty"`    // the last ones before them: no members, until a reconfig makes them so
	Clients        int            `json:"clients"`
	Idle           []int          `json:"idle,omitempty"` // clients that do nothing
	Duration       clock.Span     `json:"duration"`
	Session        clock.Span     `json:"session_timeout"`
	Date           time.Time      `json:"date,omitzero"`            // that the wall clocks of guests show at first; without one, 2000-01-01
	Mixed          int            `json:"mixed_segments,omitempty"` // percent of writes to the network that arrive cut or joined
	Knobs          Knobs          `json:"knobs,omitzero"`
	Modes          Modes          `json:"modes,omitzero"`
	Policy         string         `json:"policy,omitempty"`          // by which clients that run a program behave; empty is the default
	Workload       string         `json:"workload,omitempty"`        // which of the scenario's Workloads runs
	Party          int            `json:"party,omitempty"`           // the parameter of that workload
	Schedule       guest.Schedule `json:"schedule,omitzero"`         // of the guests' goroutines, in tier B; without one the noise decides
	Bugs           []string       `json:"bugs,omitempty"`            // switched on in the servers
	Beyond         bool           `json:"beyond,omitempty"`          // faults may be more than the service promises to survive; only safety is checked then
	DiskImage      int            `json:"disk_image,omitempty"`      // selects among the states that each power loss can leave
	FollowSessions bool           `json:"follow_sessions,omitempty"` // the settle time grows with the sessions and leases that guests are granted
	Faults         []fault.Clause `json:"faults"`
	Lasting        []fault.Clause `json:"lasting,omitempty"` // begin when the others are over, from when their times count, and stay: the quorum that they spare must make progress
	Ops            []workloads.Op `json:"ops"`

	AwaitProgress bool `json:"await_progress,omitempty"` // after the faults, guests are not told to stop while a lock, an election or a client may have stalled

	// KeepRunning says that no client is stopped before the others.
	KeepRunning bool `json:"keep_running,omitempty"`
	// UnaskedKills says that clients are killed only because the seed is strong.
	UnaskedKills bool `json:"unasked_kills,omitempty"`
	// StrictWaits is the setting strict=2 under which a plan of engine 13 was saved. It waits longer then.
	StrictWaits bool `json:"strict_waits,omitempty"`

	// Habits keeps all programs and the background writer running after the faults, until what they do without faults has come back.
	Habits *habits.Wait `json:"habits,omitempty"`

	// Previous starts the roles that name a previous version on that one. Faults of the kind upgrade start their own.
	Previous bool `json:"previous,omitempty"`

	// AimsAtZooKeeper is for a scenario with ZooKeeper beside the user's servers. The faults then take the ensemble for the servers,
	// and all other processes for its clients.
	AimsAtZooKeeper bool `json:"aims_at_zookeeper,omitempty"`
	// EarlyRoles are the servers of such a plan that start before the faults in any case, because they were not seen to use ZooKeeper.
	EarlyRoles []string `json:"early_roles,omitempty"`

	// Lull is a time in which the background writer leaves out most of its changes.
	Lull resolved.Lull `json:"writer_lull,omitzero"`

	// JudgeFailover has deadlines, locks and elections judged while a minority of ZooKeeper's servers is down or silent, once clients
	// have had the time to find the others.
	JudgeFailover bool `json:"judge_failover,omitempty"`

	// Engine is the engine that drew a plan with guests. The plan runs by its rules, and without one by those of engine 5.
	Engine int `json:"engine,omitempty"`
	// Architecture is that of the machine on which a plan of real processes was drawn or saved. Without it, that is amd64.
	Architecture string `json:"architecture,omitempty"`
	// TimeZone is "UTC", the variable TZ of real processes whose role does not set it. Without it they get UTC0, which names no file of zones.
	TimeZone string `json:"time_zone,omitempty"`
	// FromReady says that the duration and the times of faults count from the instant at which the system is ready.
	FromReady bool `json:"from_ready,omitempty"`
	// DurableSetup says that all that was written before the system was ready is durable from then on.
	DurableSetup bool `json:"durable_setup,omitempty"`
	// Driven has the options of a scenario file's ready workload.
	Driven driver.Options `json:"driven,omitzero"`
	// Root, if set, is the start-up that the plan shares with others. Noise and Mixed then hold from its end.
	Root *resolved.Root `json:"root,omitempty"`
	// Packages are the installed ones that slow threads treat as the user's own code.
	Packages []string `json:"packages,omitempty"`
	// LeanJVM says that Java programs get options and a class path which make them cheaper to run, and change their system calls.
	LeanJVM bool `json:"lean_jvm,omitempty"`
	// LocalServer gives a test without an ensemble a ZooKeeper at localhost:2181, unless it has started its own there.
	LocalServer bool `json:"local_server,omitempty"`
	// Finish names the roles whose processes must exit by themselves: see Command.Finish.
	Finish []string `json:"finish,omitempty"`
	// Checkout has the folder's name, the PATH and the file times that real processes saw when the plan was saved. Without it they see this machine's.
	Checkout *recorded.Checkout `json:"checkout,omitempty"`
	// Properties names those that a checker in another language had. Without them a run of the plan has no verdict.
	Properties []string `json:"properties,omitempty"`
}

// JSON returns the canonical form.
func (p *Plan) JSON() []byte {
	var b bytes.Buffer
	json.Indent(&b, p.Compact(), "", "  ") // which is JSON
	return append(b.Bytes(), '\n')
}

// Compact is the same without blanks, for plans that no person reads.
func (p *Plan) Compact() []byte {
	b, err := json.Marshal(p)
	if err != nil {
		panic("scenarios: a plan cannot be encoded: " + err.Error())
	}
	return b
}

// ParsePlan reads a plan in any usual text encoding, and says what is wrong with it, if anything is.
func ParsePlan(b []byte) (*Plan, error) {
	if n := bytes.Count(b, []byte("{")); n > maxObjects {
		return nil, fmt.Errorf("plan: it has %d JSON objects; at most %d are allowed", n, maxObjects)
	}
	p := &Plan{}
	if err := planDecoder.Decode(b, p); err != nil {
		return nil, fmt.Errorf("plan: %w", err)
	}
	if p.Noise == nil { // it was written by hand
		p.Noise = noise(1)
	}
	if err := p.Validate(); err != nil {
		return nil, fmt.Errorf("plan: %w", err)
	}
	return p, nil
}

// planDecoder is shared, because a hunt parses a plan for most runs, and learning its type takes longer than reading it.
var planDecoder = jsonplace.Prepared[Plan](jsonplace.Decoder{IgnoreCase: true})

// rules resolves what the plan means.
func (p *Plan) rules() engine.Rules {
	r := engine.For(p.Engine)
	if other := p.OtherRules; other != nil {
		r = *other
	}
	r.Choices = engine.Choices{
		TimeZone: p.TimeZone, FromReady: p.FromReady, DurableSetup: p.DurableSetup, LeanJVM: p.LeanJVM,
		NoZeroTails: p.Knobs.NoZeroTails, UnorderedAppends: p.Knobs.UnorderedAppends, LocalServer: p.LocalServer,
	}
	return r
}

// awaitsServers reports whether the run goes on after the faults while a server waits for a lock that has no holder.
func (b *binding) awaitsServers() bool {
	return b.plan.AwaitProgress && b.plan.GuestServers && !b.rules.ServersAwaitNoLocks && b.kind.commands
}

// startDate returns what the wall clocks of guests show when the run begins.
func (p *Plan) startDate() time.Time {
	if p.Date.IsZero() {
		return firstDate
	}
	return p.Date
}

// Size counts what shrinking removes.
type Size struct {
	Faults  int `json:"faults"`
	Ops     int `json:"ops"`
	Clients int `json:"clients"`
}

// Size returns the plan's size.
func (p *Plan) Size() Size {
	return Size{len(p.Faults) + len(p.Lasting), len(p.Ops), p.Clients - len(p.Idle)}
}
