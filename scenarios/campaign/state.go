package campaign

import (
	"bufio"
	"encoding/json"
	"io"
	"os"
	"slices"

	"github.com/zoobreak/zoobreak/scenarios/outcome"
)

// State is what has become of a plan that was saved because it failed.
type State string

// The states.
const (
	Fails      State = "fails"      // it still shows something
	Fixed      State = "fixed"      // what it provoked takes place, and nothing is wrong: a regression test
	Drifted    State = "drifted"    // what it provoked no longer takes place: it tests nothing
	Unreadable State = "unreadable" // it is no plan, or one that its scenario cannot run
)

// State says what a run of the plan makes of it. Findings of accepted rules do not count.
func (r *Repro) State(o *outcome.Outcome, accepted []string) State {
	if len(NotAccepted(o, accepted)) > 0 {
		return Fails
	}
	if o.Verdict != outcome.Pass && o.Verdict != outcome.Fail || len(r.Missing(o)) > 0 {
		return Drifted
	}
	return Fixed
}

// NotAccepted returns the findings of a run that fail it.
func NotAccepted(o *outcome.Outcome, accepted []string) []outcome.Finding {
	return slices.DeleteFunc(o.Findings(), func(f outcome.Finding) bool {
		_, ok := AcceptedAs(accepted, f.Rule, f.Signature)
		return ok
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
	// Refreshed says that another plan, which shows the same, has taken its place.
	Refreshed bool `json:"refreshed,omitempty"`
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
