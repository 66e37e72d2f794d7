package hunt

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"

	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/internal/lib/jsonplace"
	"github.com/zoobreak/zoobreak/internal/lib/pasted"
	"github.com/zoobreak/zoobreak/internal/lib/textfile"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/host/inputs"
)

// ReproVersion is the version of Repro that this code writes.
const ReproVersion = 1

// Repro is a plan with whose it is and what it showed: all that somebody else needs to see it too.
type Repro struct {
	Version   int           `json:"repro"`
	Package   string        `json:"package,omitempty"` // of the test that the plan is for; empty: the scenario is built in
	Tags      []string      `json:"tags,omitempty"`    // the build tags of that test
	Rule      string        `json:"rule,omitempty"`
	Class     outcome.Class `json:"class,omitempty"`
	Signature string        `json:"signature,omitempty"`
	Digest    string        `json:"digest,omitempty"`   // of the run that showed it
	PlanSum   string        `json:"plan_sum,omitempty"` // see reports.Record
	Tier      string        `json:"tier,omitempty"`
	Fired     []string      `json:"fired,omitempty"`   // the faults that took place in that run
	Reached   bool          `json:"reached,omitempty"` // that run, of real processes, reached the precondition of the rule
	Engine    int           `json:"engine,omitempty"`  // scenarios.Engine; absent means 1
	Go        string        `json:"go,omitempty"`
	Zoobreak  string        `json:"zoobreak,omitempty"`
	Inputs    *inputs.Sums  `json:"inputs,omitempty"` // those of Saved, packed

	// Settings are those of reports.Record.
	Settings map[string]string `json:"settings,omitzero"`

	Plan *scenarios.Plan `json:"plan"`
	// Neighbors helps to find the failure again after the code has changed. Only a plan that was kept has it.
	Neighbors *neighbors.Stored `json:"neighbors,omitempty"`

	beside *Saved // what the directory of a finding says of its plan, if that is where the plan is
}

// Repro returns what is kept of the finding for a test of a package.
func (f *Found) Repro(pkg string) *Repro {
	r := &Repro{
		Version: ReproVersion, Package: pkg, Tags: f.Tags, Rule: f.Finding.Rule, Class: f.Finding.Class, Signature: f.Finding.Signature,
		Tier: f.Scenario.Tier(), Engine: scenarios.Engine, Go: runtime.Version(), Zoobreak: version(), Plan: f.asSaved(f.Plan),
	}
	if f.Outcome != nil {
		r.Digest, r.PlanSum = f.Outcome.Digest, sumOf(f.Plan)
		r.Inputs, r.Settings = inputsOf(f.Outcome).Pack(), f.Outcome.Settings
		r.noteRun(f.Outcome)
	}
	return r
}

// Fired names the faults that took place in a run.
func Fired(o *outcome.Outcome) (clauses []string) {
	for _, f := range o.Faults {
		if f.Fired > 0 {
			clauses = append(clauses, f.Clause)
		}
	}
	return clauses
}

// NeedsTierB reports whether the plan does to guests what the stock Go runtime cannot.
func (r *Repro) NeedsTierB() bool {
	return r.Tier == "B" && r.Plan.FaultsGuestProcesses()
}

// Processes reports whether the clients of a Go test were processes when the plan was saved, and whether the plan says so at all.
func (r *Repro) Processes() (were, isKnown bool) {
	record := r.record()
	if record == nil {
		return r.Settings["processes"] == "true", r.Settings != nil
	}
	return record.Settings["processes"] == "true", true
}

// JSON returns the form for files.
func (r *Repro) JSON() []byte { return foldPlans(Encode(r)) }

// LoadRepro reads a plan from whatever it was saved as: a line that begins with LinePrefix, a file, or the
// directory of a finding. Of a file that holds nothing but a plan, as older ones do, nothing else is known.
func LoadRepro(path string) (*Repro, error) {
	if IsLine(path) {
		return ParseLine(path)
	}
	path = PlanPath(path)
	b, err := readPlanFile(path)
	if err != nil {
		return nil, err
	}
	r, err := ParseRepro(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	var record Saved
	if filepath.Base(path) == PlanFile && readJSON(filepath.Join(filepath.Dir(path), FindingFile), &record) == nil {
		if r.beside = &record; record.Package != "" {
			r.Package, r.Tags, r.Tier = record.Package, record.Tags, record.Tier
		}
	}
	return r, nil
}

// PlanPath is where a plan is that may be named by its directory.
func PlanPath(path string) string {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return filepath.Join(path, PlanFile)
	}
	return path
}

// ParseRepro reads what Repro.JSON has written, a plan alone, or a line that begins with LinePrefix.
func ParseRepro(file []byte) (*Repro, error) {
	r, err := parseFile(file)
	if err == nil {
		return r, nil
	}
	if repaired := pasted.Repair(file); repaired != nil {
		file = repaired
		if r, err = parseFile(file); err == nil {
			return r, nil
		}
	}
	return nil, pasted.Blame(file, err)
}

func parseFile(file []byte) (*Repro, error) {
	b, err := textfile.Decode(file)
	if err != nil {
		return nil, err
	}
	if IsLine(string(b)) {
		return ParseLine(string(b))
	}
	return parseRepro(b)
}

func parseRepro(b []byte) (*Repro, error) {
	var parts struct {
		Version *int            `json:"repro"`
		Plan    json.RawMessage `json:"plan"`
	}
	if json.Unmarshal(b, &parts) != nil || parts.Version == nil {
		p, err := scenarios.ParsePlan(b)
		if err != nil {
			return nil, placed(b, "", &scenarios.Plan{}, err)
		}
		return &Repro{Version: ReproVersion, Plan: p}, nil
	}
	if *parts.Version != ReproVersion {
		return nil, fmt.Errorf("repro is %d; this zoobreak reads %d", *parts.Version, ReproVersion)
	}
	if parts.Plan == nil {
		return nil, errors.New("there is no plan in it")
	}
	p, err := scenarios.ParsePlan(parts.Plan)
	if err != nil {
		return nil, placed(b, "plan.", &Repro{}, err)
	}
	r := &Repro{}
	if err := (&jsonplace.Decoder{IgnoreCase: true}).Decode(b, r); err != nil {
		return nil, err
	}
	if err := r.Neighbors.Validate(); err != nil {
		return nil, fmt.Errorf("line %d: neighbors.%w", jsonplace.At(b, "neighbors", err).Line, err)
	}
	r.Plan = p
	return r, nil
}

// wrongPlace is how the package of plans begins to say what is wrong with one: with the field.
var wrongPlace = regexp.MustCompile(`^[a-z_]+(\[[0-9]+\])?`)

// placed says in which line of a file a plan is wrong. Prefix is the path of the plan in the file, and whole something like
// all that the file has.
func placed(file []byte, prefix string, whole any, err error) error {
	if errors.As(err, new(*jsonplace.Error)) { // its line counts from the beginning of the plan
		return cmp.Or((&jsonplace.Decoder{IgnoreCase: true}).Decode(file, whole), err)
	}
	says := strings.TrimPrefix(err.Error(), "plan: ")
	return fmt.Errorf("line %d: %s", jsonplace.At(file, prefix+wrongPlace.FindString(says), err).Line, says)
}

// Refused adds to what a scenario has against a saved plan where that is, with the line if it is about a fault, an operation or a bug.
func Refused(path string, err error) error {
	path = PlanPath(path)
	element := wrongPlace.FindString(err.Error())
	b, unread := os.ReadFile(path)
	if unread == nil {
		b, unread = textfile.Decode(b)
	}
	if unread != nil || !json.Valid(b) || !strings.HasSuffix(element, "]") {
		return fmt.Errorf("%s: %w", path, err)
	}
	var whole struct{ Plan json.RawMessage }
	if json.Unmarshal(b, &whole) == nil && whole.Plan != nil {
		element = "plan." + element
	}
	return fmt.Errorf("%s: line %d: %w", path, jsonplace.At(b, element, err).Line, err)
}

// record is what a plan says of its finding, if it says anything.
func (r *Repro) record() *Saved {
	if r.Signature == "" {
		return r.beside
	}
	record := reports.Record{
		Version: 1, Scenario: r.Plan.Scenario, Finding: outcome.Finding{Rule: r.Rule, Class: r.Class, Signature: r.Signature},
		Digest: r.Digest, PlanSum: r.PlanSum, Exact: r.Digest != "" && r.Tier == "exact", Tier: r.Tier, Engine: r.Engine, Go: r.Go, Zoobreak: r.Zoobreak,
		Settings: r.Settings,
	}
	return &Saved{Record: record, Inputs: r.Inputs, Fired: r.Fired, Reached: r.Reached}
}
