package hunt

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"hash/fnv"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/card"
	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
	"github.com/zoobreak/zoobreak/net/pcapng"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/inputs"
)

// The files of a finding.
const (
	PlanFile     = "plan.json"     // the shrunk plan: what replay needs
	OriginalFile = "original.json" // as drawn
	FindingFile  = "finding.json"  // Saved
	OutcomeFile  = "outcome.json"  // what the shrunk plan's run came to
	HistoryFile  = "history.jsonl" // what was seen in it, as history.Log.WriteLines writes it
	TraceFile    = "trace.jsonl"   // every event of that run, each a TraceEvent
)

// Saved is the content of finding.json: the record, and what only a replay needs.
type Saved struct {
	reports.Record
	// Inputs identifies the processor, and the real files that real processes read.
	Inputs *inputs.Sums `json:"inputs,omitempty"`

	// These come from the saved run, so that a replay can detect drift.
	Fired   []string `json:"-"` // the faults that fired
	Reached bool     `json:"-"` // the run reached the precondition of the rule
}

// Record returns the finding as it is stored and reported.
func (f *Found) Record() reports.Record {
	confirmed := *f
	confirmed.confirmDefect() // a finding that was never replayed has no call sites
	return reports.Record{
		Version: 1, Scenario: f.Scenario.Name, Program: f.Test, Package: f.Package, Tags: f.Tags,
		Finding: confirmed.Finding, Digest: f.Outcome.Digest, PlanSum: sumOf(f.Plan),
		Exact: f.Scenario.Exact(), Tier: f.Scenario.Tier(), Replays: f.Replays, Mismatches: f.Mismatches,
		ShrunkFrom: reports.Size(f.Original.Size()), ShrunkTo: reports.Size(f.Plan.Size()), ShrinkRuns: f.Runs,
		Engine: scenarios.Engine, Go: runtime.Version(), Zoobreak: version(),
		Notes: f.notes(), Command: f.Command, Needs: f.Needs, Arguments: f.Arguments, OnlyWithFaults: f.OnlyWithFaults,
		Commands: f.commands(), Images: f.Scenario.System.Digests(), Settings: f.Outcome.Settings,
	}
}

// Edited reports whether a plan differs from the one that was saved with planSum. Older files have no sum, and count as unedited.
func Edited(p *scenarios.Plan, planSum string) bool { return planSum != "" && planSum != sumOf(p) }

// sumOf leaves out the checkout and the architecture, which saving sets, and the waits, which loading sets.
func sumOf(p *scenarios.Plan) string {
	drawn := *p
	drawn.Checkout, drawn.Architecture, drawn.StrictWaits = nil, "", false
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(drawn.JSON()))
}

// ID is a short hash of the finding's signature. Further findings of a hunt with that signature have other IDs.
func (f *Found) ID() string { return variantID(f.Finding.Signature, f.Variant) }

func idOf(signature string) string {
	h := fnv.New32a()
	h.Write([]byte(signature))
	return fmt.Sprintf("%04x", h.Sum32()&0xffff)
}

// Name is a short name for the finding: the scenario, the rule and its ID.
func (f *Found) Name() string {
	return fmt.Sprintf("%s-%s-%s", strings.ReplaceAll(f.Scenario.Name, "/", "-"), strings.ToLower(f.Finding.Rule), f.ID())
}

// odd are the characters that some file system, or some shell, does not take as they are.
var odd = regexp.MustCompile(`[^\pL\pN/._-]`)

// FileName is a test's name as a file name.
func FileName(test string) string {
	return strings.ReplaceAll(odd.ReplaceAllString(test, "_"), "/", "-")
}

// SaveAs writes the finding's directory of that name. Each file appears whole or not at
// all.
func (f *Found) SaveAs(out, name string) error {
	if err := MakeOut(out); err != nil {
		return err
	}
	dir := filepath.Join(out, name)
	if err := cmp.Or(ownfiles.Check(dir), os.MkdirAll(dir, 0o777)); err != nil {
		return err
	}
	if err := f.dropAnalysis(dir); err != nil {
		return err
	}
	record := Saved{Record: f.Record(), Inputs: inputsOf(f.Outcome)}
	for _, file := range []struct {
		name string
		data []byte
	}{
		{PlanFile, f.asSaved(f.Plan).JSON()}, {OriginalFile, withoutFileTimes(*f.asSaved(f.Original)).JSON()}, {FindingFile, Encode(record)},
	} {
		if err := ownfiles.WriteFile(filepath.Join(dir, file.name), file.data); err != nil {
			return err
		}
	}
	o := *f.Outcome
	if f.LinksRun {
		o.History, o.Records = nil, nil
	}
	return SaveOutcome(dir, &o)
}

// SaveOutcome writes what a run was, beside its plan. What was seen, and every event, are in files of
// their own if they were kept, a line for each.
func SaveOutcome(dir string, o *outcome.Outcome) error {
	if o.History != nil {
		var b bytes.Buffer
		if err := o.History.WriteLines(&b); err != nil {
			return err
		}
		if err := ownfiles.WriteFile(filepath.Join(dir, HistoryFile), b.Bytes()); err != nil {
			return err
		}
	}
	if o.History != nil && len(o.History.Traffic) > 0 {
		if err := ownfiles.WriteFile(filepath.Join(dir, pcapng.File), o.History.Traffic); err != nil {
			return err
		}
	}
	if len(o.Records) > 0 {
		if err := ownfiles.WriteFile(filepath.Join(dir, TraceFile), encodeTrace(o.Records)); err != nil {
			return err
		}
	}
	short := *o
	short.Plan, short.History, short.Trace, short.Records = nil, nil, nil, nil
	return ownfiles.WriteFile(filepath.Join(dir, OutcomeFile), Encode(short))
}

// Encode returns indented JSON.
func Encode(v any) []byte {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		panic("campaign: a finding cannot be encoded: " + err.Error())
	}
	return b.Bytes()
}

// MakeOut makes an output directory that version control ignores. One that exists stays as it is, since it may be the user's.
func MakeOut(out string) error { return ownfiles.MakeDir(out, ownfiles.Output) }

// LoadPlan reads a plan as LoadRepro does, and with it what is known of its finding; record is nil if nothing is.
func LoadPlan(path string) (p *scenarios.Plan, record *Saved, err error) {
	r, err := LoadRepro(path)
	if err != nil {
		return nil, nil, err
	}
	path = PlanPath(path)
	file := filepath.Join(filepath.Dir(path), FindingFile)
	if _, err := os.Stat(file); err != nil || IsLine(path) || filepath.Base(path) != PlanFile {
		return r.Plan, r.record(), nil
	}
	record = &Saved{}
	if err := readJSON(file, record); err != nil {
		return nil, nil, err
	}
	if o := new(outcome.Outcome); len(record.Commands) > 0 && readJSON(filepath.Join(filepath.Dir(path), OutcomeFile), o) == nil { // without it, drift goes unnoticed
		record.Fired, record.Reached = Fired(o), reached(o, card.Threat(record.Finding.Rule))
	}
	return r.Plan, record, nil
}
