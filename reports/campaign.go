package reports

import (
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// The report of a campaign, beside the directories of its findings.
const (
	CampaignFile = "campaign.json" // Campaign
	CampaignPage = "index.html"
)

// Campaign is everything that the report of a hunt, or of merged hunts, says.
type Campaign struct {
	Version    int                              `json:"version"`
	Scenarios  []string                         `json:"scenarios"`
	Bugs       []string                         `json:"bugs,omitempty"`     // switched on in the servers
	Strategy   string                           `json:"strategy,omitempty"` // with one, seeds are numbers of runs
	Runs       int                              `json:"runs"`
	Verdicts   map[string]int                   `json:"verdicts"`           // runs with each
	Doubts     []string                         `json:"doubts,omitempty"`   // why a clean result would not count
	Warnings   []Warning                        `json:"warnings,omitempty"` // about the test
	Scope      *Scope                           `json:"scope,omitempty"`    // what was checked of real processes
	Card       Table                            `json:"card,omitzero"`      // each guarantee by the hardest that happened
	Findings   []Entry                          `json:"findings,omitempty"`
	Planted    []Entry                          `json:"planted,omitempty"` // what came of mistakes that were made on purpose, in hunts of their own
	Properties []Property                       `json:"properties,omitempty"`
	Faults     map[string]outcome.Totals        `json:"faults,omitempty"`   // by kind
	Patterns   map[string]recorded.PatternCount `json:"patterns,omitempty"` // of faults, by name
	Coverage   Coverage                         `json:"coverage"`
	Strategies []Strategy                       `json:"strategies,omitempty"`
	Slowest    []SlowRun                        `json:"slowest,omitempty"`
	Recovery   []Recovery                       `json:"recovery,omitempty"`
	Costs      []Cost                           `json:"costs,omitempty"`
	Summary    string                           `json:"summary,omitempty"` // this and Account are the text that earlier releases stored
	Account    string                           `json:"account,omitempty"`
	Pass       *Pass                            `json:"pass,omitempty"`
}

// Pass is what a hunt has shown that has passed. The terminal and the page say the same from it.
type Pass struct {
	Headline   string   `json:"headline"`
	Seen       []string `json:"seen,omitempty"` // sentences on what the programs declared
	Checked    []string `json:"checked,omitempty"`
	Fired      []string `json:"fired,omitempty"`   // the kinds of faults, with their counts
	Allowed    []string `json:"allowed,omitempty"` // sentences on what was accepted or excused
	NotChecked []string `json:"not_checked,omitempty"`
	NotTested  []string `json:"not_tested,omitempty"`
	Notes      []string `json:"notes,omitempty"` // the last says how rare a bug may remain
}

// Entry is a finding of a campaign.
type Entry struct {
	ID        string          `json:"id"` // as in the verdict card
	Scenario  string          `json:"scenario"`
	Seed      string          `json:"seed"` // of the first run that showed it
	Finding   outcome.Finding `json:"finding"`
	Rate      Share           `json:"rate"` // of all runs of the campaign
	Replayed  Share           `json:"replayed"`
	Size      Size            `json:"size"` // of the shrunk plan
	Shrinking []ShrinkStep    `json:"shrinking,omitempty"`
	Needs     []Need          `json:"needs,omitempty"`
	Dir       string          `json:"dir"`
	Absent    bool            `json:"-"` // that directory is elsewhere, as after a merge
}

// Headline names the finding as its own report does.
func (e Entry) Headline() string {
	return Finding{Record: Record{Program: e.Scenario, Finding: e.Finding}, Outcome: &outcome.Outcome{}}.Headline()
}

// ShrinkStep is how large a plan was after some runs of shrinking.
type ShrinkStep struct {
	Runs int  `json:"runs"`
	Size Size `json:"size"`
}

// Standing is what a campaign says of a property.
type Standing string

// The standings.
const (
	Failed          Standing = "failed"
	Accepted        Standing = "accepted" // it failed, and was allowed to
	NeverThreatened Standing = "never threatened"
	Passed          Standing = "passed"
)

// Property is a guarantee over all runs.
type Property struct {
	Rule       string   `json:"rule"`
	Checker    string   `json:"checker"`
	Threat     string   `json:"threat,omitempty"` // what endangers it, if anybody counts that
	Standing   Standing `json:"standing"`         // failed, accepted, never threatened or passed
	Runs       int      `json:"runs"`             // in which it was judged
	Threatened int      `json:"threatened"`
	Broken     int      `json:"broken"`
}

// Coverage is where the runs have been.
type Coverage struct {
	Marks   map[string]int   `json:"marks,omitempty"`   // runs that reached each rare branch, zeros included
	States  int              `json:"states"`            // distinct abstract states of the ensemble, in a sample of the runs
	Sampled int              `json:"sampled"`           // runs in that sample
	LastNew int              `json:"last_new"`          // the last of them that came to a new state
	Phases  []string         `json:"phases"`            // what the ensemble can be doing
	Strikes map[string][]int `json:"strikes,omitempty"` // by kind of fault: how many began in each phase

	Code *CodeCoverage `json:"code,omitempty"` // nil unless the workers were instrumented
}

// Strategy is what came of the runs that one strategy asked for.
type Strategy struct {
	Name    string            `json:"name"`
	Failing Share             `json:"failing"`
	WallNS  int64             `json:"wall_ns"`
	Marks   int               `json:"marks"`           // rare branches that it reached
	First   int               `json:"first"`           // findings that it showed before any other did
	Waits   map[string]*Waits `json:"waits,omitempty"` // by signature
}

// Waits is how many runs a strategy took to show a finding: from its start, and anew behind each run that showed it.
type Waits struct {
	Runs outcome.Spread `json:"runs"`
	Last int            `json:"last"` // the last of its runs that showed it, from 1
}

// SlowRun is one of the runs that took longest.
type SlowRun struct {
	Scenario string `json:"scenario"`
	Seed     string `json:"seed"`
	Verdict  string `json:"verdict"`
	Events   uint64 `json:"events"`
	WallNS   int64  `json:"wall_ns"`
}

// Recovery is how long the service was without a leader, for one cause.
type Recovery struct {
	Cause    string         `json:"cause"`
	Outages  int            `json:"outages"`
	Leader   outcome.Spread `json:"leader_ms"` // until there was the next leader
	Commit   outcome.Spread `json:"commit_ms"` // until its first commit
	Sessions int            `json:"sessions"`
	Lost     int            `json:"lost"` // of those sessions
}

// Title is the cause as people read it.
func (r Recovery) Title() string { return correct.Cause(r.Cause) }

// Cost adds up what judging took, over histories of about one length.
type Cost struct {
	Runs     int   `json:"runs"`
	Records  int   `json:"records"`
	ChecksNS int64 `json:"checks_ns"` // processor time of the scenario's checkers
	SecondNS int64 `json:"second_ns"` // of the second opinion
}
