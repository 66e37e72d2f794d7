package reports

import (
	"github.com/zoobreak/zoobreak/history/outcome"
)

// Record is a finding after triage: what the checker found, how far its plan shrank, and how reliably it replays. A hunt
// makes it, finding.json stores it, and every report and the UI render it. The order of its fields is that of the file.
type Record struct {
	Version  int             `json:"version"`
	Scenario string          `json:"scenario"`
	Program  string          `json:"program,omitempty"` // the test that ran, if the scenario's name does not say
	Package  string          `json:"package,omitempty"` // of the test, if the scenario is one
	Tags     []string        `json:"tags,omitempty"`    // the build tags of that test
	Finding  outcome.Finding `json:"finding"`
	Digest   string          `json:"digest"`
	PlanSum  string          `json:"plan_sum,omitempty"` // of the plan that the digest is of: one that was edited since has another
	Exact    bool            `json:"exact"`
	Tier     string          `json:"tier"`
	Replays
	Mismatches int      `json:"mismatches,omitempty"` // replays that differed from the first
	ShrunkFrom Size     `json:"shrunk_from"`
	ShrunkTo   Size     `json:"shrunk_to"`
	ShrinkRuns int      `json:"shrink_runs"`
	Engine     int      `json:"engine,omitempty"` // scenarios.Engine; absent means 1
	Go         string   `json:"go"`
	Zoobreak   string   `json:"zoobreak,omitempty"` // its version, and revision if known
	Notes      []string `json:"notes,omitempty"`    // caveats that a reader must know
	Command    string   `json:"command,omitempty"`  // what replays it, if zoobreak replay does not
	Card       Table    `json:"card,omitzero"`      // the results matrix that earlier releases stored; no report shows it
	Needs      []Need   `json:"needs,omitempty"`    // of a finding in a deploy

	// Commands identify the programs that ran as real processes. They are never executed.
	Commands []outcome.Command `json:"commands,omitempty"`
	// Images has the digests of their container images, by name.
	Images map[string]string `json:"images,omitempty"`
	// Arguments end every command that runs the plan: the flags for its servers, and its program. They are printed, never executed.
	Arguments []string `json:"arguments,omitempty"`
	// Settings has those of the test on which the verdict depends, by name. It is nil if they are not known.
	Settings map[string]string `json:"settings,omitzero"`
	// OnlyWithFaults has the positions in the history of the lines of output that the plan does not print without its faults.
	// It is nil if that was not compared.
	OnlyWithFaults []uint64 `json:"only_with_faults,omitzero"`
}

// Replays counts the replays of a finding's plan. Every form of a finding embeds it.
type Replays struct {
	Reproduced int `json:"reproduced"` // replays that showed the finding
	Of         int `json:"of"`         // all replays; 0 if the finding is reported as it was first seen
}

// Unconfirmed reports whether the plan was replayed, and no replay showed the finding.
func (r Replays) Unconfirmed() bool { return r.Of > 0 && r.Reproduced == 0 }
