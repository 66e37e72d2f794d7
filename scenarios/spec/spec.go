package spec

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Version is the version of the format that this code reads.
const Version = 1

// File is a scenario as data. What it does not say is as in the scenario that it is like.
type File struct {
	Schema  string `json:"$schema,omitempty"` // for editors
	Version int    `json:"scenario"`
	Name    string `json:"name"`
	Summary string `json:"summary,omitempty"`
	Like    string `json:"like"` // a built-in scenario: its programs, operations and judges

	Servers   int        `json:"servers"`
	Observers int        `json:"observers"` // the last ones of the servers: they have no vote
	Spares    int        `json:"spares"`    // the last ones before them: no members, until a reconfig makes them so
	Clients   int        `json:"clients"`
	Duration  clock.Span `json:"duration"` // in which faults happen
	Settle    clock.Span `json:"settle"`   // in which the service must then make progress
	Session   clock.Span `json:"session_timeout"`
	Policies  []string   `json:"policies,omitempty"` // by one of which clients behave that run a program

	Faults  Menu     `json:"faults"`
	Varies  []string `json:"varies,omitempty"` // what each plan draws: knobs, modes, epochs, nodes
	Fixed   Fixed    `json:"fixed,omitzero"`   // what all plans have, whatever is drawn
	Judges  []string `json:"checkers"`
	MinOps  int      `json:"min_ops"` // that must succeed for a run to say anything
	Expects string   `json:"expects,omitempty"`

	system // programs that run as real processes, in place of Like

	warnings []error
	Text     []byte `json:"-"` // the JSON that was read

	killsClients bool // the file or its reader asks for that
}

// Menu says what may go wrong.
type Menu struct {
	Kinds  []fault.Kind `json:"kinds"`
	Max    int          `json:"max"` // in a plan; 0: nothing goes wrong
	From   clock.Span   `json:"from"`
	Until  clock.Span   `json:"until"`
	Events []string     `json:"events,omitempty"` // that faults can wait for
	Stages []string     `json:"stages,omitempty"` // of servers that can be stalled
	Limits []clock.Span `json:"limits,omitempty"` // times that matter: some faults last just as long
	Story  bool         `json:"story"`            // also those that belong together, which the scenario that it is like draws
	// LongestOutage, if set, is the longest that a drawn fault lasts.
	LongestOutage clock.Span `json:"longest_outage,omitempty"`

	aim
}

// Fixed is what all plans of a scenario have.
type Fixed struct {
	Knobs  scenarios.Knobs `json:"knobs,omitzero"`
	Modes  scenarios.Modes `json:"modes,omitzero"`
	Bugs   []string        `json:"bugs,omitempty"`   // switched on in the servers
	Beyond bool            `json:"beyond,omitempty"` // faults may be more than the service promises to survive
}

// Of describes a built-in scenario: from what this returns, the same one is made.
func Of(s *scenarios.Scenario) *File {
	f := &File{
		Version: Version, Name: s.Name, Summary: s.Summary, Like: s.Name,
		Servers: s.Servers, Observers: s.Observers, Spares: s.Spares, Clients: s.Clients,
		Duration: clock.Span(s.Duration), Settle: clock.Span(s.Settle), Session: clock.Span(s.Session),
		Faults: Menu{
			Kinds: append([]fault.Kind{}, s.Faults.Kinds...), Max: s.Faults.Max, From: clock.Span(s.Faults.From), Until: clock.Span(s.Faults.Until),
			Events: slices.Clone(s.Faults.Events), Stages: slices.Clone(s.Faults.Stages), Story: s.Story != nil,
		},
		Judges: []string{}, MinOps: s.MinOps,
	}
	for _, l := range s.Faults.Limits {
		f.Faults.Limits = append(f.Faults.Limits, clock.Span(l))
	}
	for _, p := range s.Policies {
		f.Policies = append(f.Policies, p.Name)
	}
	for _, v := range varieties {
		if *v.of(s) {
			f.Varies = append(f.Varies, v.name)
		}
	}
	for _, c := range s.Checkers {
		f.Judges = append(f.Judges, c.Name())
	}
	return f
}

// varieties are what a scenario can leave to chance.
var varieties = []struct {
	name, means string
	of          func(s *scenarios.Scenario) *bool
}{
	{"knobs", "settings of the world and the servers that make rare windows common", func(s *scenarios.Scenario) *bool { return &s.Knobs }},
	{"modes", "server modes that clients can observe", func(s *scenarios.Scenario) *bool { return &s.Modes }},
	{"epochs", "epochs that run out of zxids soon", func(s *scenarios.Scenario) *bool { return &s.ShortEpochs }},
	{"nodes", "nodes whose counters are about to overflow", func(s *scenarios.Scenario) *bool { return &s.OldNodes }},
}

// span is a duration where the simulator wants one.
func span(s clock.Span) time.Duration { return time.Duration(s) }
