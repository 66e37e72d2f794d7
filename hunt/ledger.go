package hunt

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/ownfiles"
)

// CutShortError is a soak that did not run all its seeds: time stood still in one of them.
type CutShortError struct {
	Scenario string
	Ran      int
}

// Error implements error.
func (e *CutShortError) Error() string {
	return fmt.Sprintf("the soak of %s ended after %d seeds: hunt these seeds to see why", e.Scenario, e.Ran)
}

// Ledger is what has been soaked, line by line, in the order in which it was.
type Ledger []Soaked

// LoadLedger reads a ledger; a file that is not there is an empty one.
func LoadLedger(file string) (Ledger, error) {
	f, err := os.Open(file)
	switch {
	case os.IsNotExist(err):
		return nil, nil
	case err != nil:
		return nil, err
	}
	defer f.Close()
	var l Ledger
	in := bufio.NewReader(f)
	for n := 1; ; n++ {
		var line Soaked
		err := readLine(in, &line)
		if err == io.EOF {
			return l, nil
		}
		if err == nil && (line.Scenario == "" || line.First == 0 || line.Last < line.First) {
			err = fmt.Errorf("not a scenario with a range of seeds")
		}
		if err != nil {
			return nil, fmt.Errorf("%s: line %d: %w", file, n, err)
		}
		l = append(l, line)
	}
}

// Save writes the ledger. The file is replaced whole or not at all.
func (l Ledger) Save(file string) error {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	for _, line := range l {
		if err := e.Encode(line); err != nil {
			return err
		}
	}
	return ownfiles.WriteFile(file, b.Bytes())
}

// Of adds up what is known of a scenario whose runs depend on this code. What was soaked
// of other code says nothing about it.
func (l Ledger) Of(scenario, code string) (sum Soaked, known bool) {
	l = slices.DeleteFunc(slices.Clone(l), func(line Soaked) bool { return line.Scenario != scenario || line.Code != code })
	if len(l) == 0 {
		return sum, false
	}
	sum = l[0]
	for _, line := range l[1:] {
		sum.add(line)
	}
	sum.gaps = sum.Seeds() - l.different()
	return sum, true
}

// Next is the first seed of a scenario behind all that any source has run. Most changes leave most runs
// as they were, so to begin again at 1 would look where others have looked.
func (l Ledger) Next(scenario string) uint64 {
	var last uint64
	for _, line := range l {
		if line.Scenario == scenario {
			last = max(last, line.Last)
		}
	}
	return last + 1
}

// Ever counts the different seeds of the ledger, whatever the source was, and what was wrong with them.
func (l Ledger) Ever() (seeds uint64, violations, mismatches int) {
	for _, line := range l {
		violations += line.Violations
		mismatches += line.Mismatches
	}
	return l.different(), violations, mismatches
}

// different counts each seed of each scenario once, however many lines have it.
func (l Ledger) different() (seeds uint64) {
	ranges := map[string][]Range{}
	for _, line := range l {
		ranges[line.Scenario] = append(ranges[line.Scenario], Range{line.First, line.Last})
	}
	for _, all := range ranges {
		for _, r := range joinRanges(all, nil) {
			seeds += r.To - r.From + 1
		}
	}
	return seeds
}

// add joins the seeds that follow. A campaign is hollow if all of it is: a rare fault may
// miss one range.
func (s *Soaked) add(next Soaked) {
	s.Date, s.Commit = next.Date, next.Commit
	s.First, s.Last = min(s.First, next.First), max(s.Last, next.Last)
	s.Events += next.Events
	s.Ops += next.Ops
	s.Violations += next.Violations
	s.Unknown += next.Unknown
	s.Vacuous += next.Vacuous
	s.Mismatches += next.Mismatches
	s.Once += next.Once
	s.Hollow = common(s.Hollow, next.Hollow)
}

func common(a, b []string) (both []string) {
	for _, x := range a {
		for _, y := range b {
			if x == y {
				both = append(both, x)
			}
		}
	}
	return both
}
