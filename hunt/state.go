package hunt

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/zoobreak/zoobreak/checkers/verdict"
	"github.com/zoobreak/zoobreak/history/engine"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/hunt/internal/lab"
	"github.com/zoobreak/zoobreak/hunt/neighbors"
	"github.com/zoobreak/zoobreak/hunt/trial"
	"github.com/zoobreak/zoobreak/scenarios"
)

// State is what has become of a plan that was saved because it failed.
type State string

// The states. A plan of real processes that was saved on another architecture can also be "foreign".
const (
	Fails      State = "fails"      // it, or one of its neighbors, still shows something
	Expected   State = "expected"   // it still shows what it showed, and its test expects or accepts that
	Fixed      State = "fixed"      // neither it nor its neighbors show what it showed: a regression test
	Drifted    State = "drifted"    // it no longer provokes what it did: it tests nothing
	Unreadable State = "unreadable" // it is no plan, or one that its scenario cannot run
)

// State says what a run of the plan makes of it. Findings of accepted rules do not count. One run is not enough to call it
// fixed to anybody: see Check. A vacuous run can be fixed: shrinking keeps only what the failure needs, which may be a client
// that never reaches a server.
func (r *Repro) State(o *outcome.Outcome, accepted []string) State {
	if len(NotAccepted(o, accepted)) > 0 {
		return Fails
	}
	if r.Plan != nil && isForeign(r.Plan, o) {
		return engine.Foreign
	}
	if o.Verdict == outcome.Unknown || len(r.Missing(o)) > 0 {
		return Drifted
	}
	return Fixed
}

// redraws is with how many other latencies a plan must pass: a race that one run in 30 shows escapes them once in 30 times.
const redraws = 100

// recurs runs a plan with other latencies, and returns the first variant that shows the signature, or nil. One passing run proves
// little: each call that a program gains or loses shifts all later events, whether or not the bug is fixed.
func recurs(r *lab.Runner, of trial.Profile, saved *scenarios.Plan, signature string) (variant *scenarios.Plan, runs int, err error) {
	for runs < redraws {
		p := redrawn(saved, 0, uint64(runs+1))
		out, err := r.Outcome(of.Trial(trial.Neighbor, p, 0))
		if err != nil && err == r.Context().Err() { // the run has not begun, and callers may compare this error with ==
			return nil, runs, err
		}
		runs++
		if err != nil {
			return nil, runs, fmt.Errorf("with other latencies: %w", err)
		}
		if _, found := out.Find(signature); found {
			return p, runs, nil
		}
	}
	return nil, runs, nil
}

// NotAccepted returns the findings of a run that fail it.
func NotAccepted(o *outcome.Outcome, accepted []string) []outcome.Finding {
	return slices.DeleteFunc(o.Findings(), func(f outcome.Finding) bool {
		return verdict.Accepts(accepted, f)
	})
}

// Missing names the faults that took place when the plan was saved, and did not in a run. A plan of which that is not
// known has none that is superfluous.
func (r *Repro) Missing(o *outcome.Outcome) (clauses []string) {
	fired := Fired(o)
	if len(fired) == len(o.Faults) && len(fired) >= len(r.Fired) {
		return nil // though they read otherwise, if somebody has moved one by hand
	}
	before := r.Fired
	if r.Signature == "" {
		for _, f := range o.Faults {
			before = append(before, f.Clause)
		}
	}
	return slices.DeleteFunc(slices.Clone(before), func(c string) bool { return slices.Contains(fired, c) })
}

// What tests keep, below the directory of their package.
const (
	KeptDir      = "testdata/zoobreak" // plans that failed
	AcceptedFile = "accepted.json"     // there: what is no failure
)

// Kept is what a test says of one of its saved plans, as a line of JSON in the file that PlansEnv names.
type Kept struct {
	File  string `json:"file"`
	Test  string `json:"test"`
	State State  `json:"state"`
	Says  string `json:"says"` // what is broken, what is missing, or what is wrong with the file
	// Refreshed says that another plan, which shows the same, has taken its place: State is that of the new one.
	Refreshed bool `json:"refreshed,omitempty"`
	// Neighbors is what the plan's neighbors have shown, if any were run.
	Neighbors *neighbors.Evidence `json:"neighbors,omitempty"`
}

// AppendKept adds a line to a file.
func AppendKept(file string, k Kept) error {
	b, err := json.Marshal(k)
	if err != nil {
		return err
	}
	return AppendLine(file, b)
}

// AppendLine adds bytes and the end of a line to a file, which is made if it is not there.
func AppendLine(file string, b []byte) error {
	f, err := os.OpenFile(file, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o666)
	if err != nil {
		return err
	}
	_, err = f.Write(append(b, '\n'))
	if closed := f.Close(); err == nil {
		err = closed
	}
	return err
}

// ReadKept reads them; a file that is not there has none.
func ReadKept(file string) (all []Kept, err error) {
	f, err := os.Open(file)
	if os.IsNotExist(err) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	defer f.Close()
	in := bufio.NewReader(f)
	for {
		var k Kept
		if err := readLine(in, &k); err == io.EOF {
			return all, nil
		} else if err != nil {
			return all, err
		}
		all = append(all, k)
	}
}
