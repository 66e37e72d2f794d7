package settings

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// UsualSeeds returns the default of seeds for a test of a framework, or for the command.
func UsualSeeds(ofTest bool) string {
	if ofTest {
		return fmt.Sprint("1..", defaults.TestSeeds)
	}
	return fmt.Sprint("1..", defaults.HuntSeeds)
}

// sparingExpectation leaves out the variables that could only make a test of the command or of pytest miss the finding that
// it expects. Jobs set them for their Go and Java tests, which have always obeyed them.
func (r Request) sparingExpectation() Request {
	expects := r.Expects || slices.ContainsFunc(r.Entries, func(e Entry) bool { return e.Name == "expect" && e.Value != "" })
	if r.From != Command || !expects {
		return r
	}
	spared := r
	for _, e := range r.Entries {
		if e.Source == Variable && r.weakensHunt(e) {
			spared = spared.ignore(e, "the test expects a finding, which it could then miss; a flag would apply")
		}
	}
	return spared
}

// weakensHunt reports whether a variable removes the faults, or some of the test's seeds and adds none.
func (r Request) weakensHunt(variable Entry) bool {
	row, _ := Find(variable.Name)
	if row.Name != "no-faults" && row.Name != "seeds" {
		return false
	}
	all := r.entriesOf(row)
	asked := row.parsed(variable.Value)
	switch {
	case all[0] != variable: // it is overridden
		return false
	case row.Name == "no-faults":
		return asked.String() != ""
	}
	own := UsualSeeds(r.Has&Regression != 0)
	if len(all) > 1 {
		own = all[1].Value
	}
	n := seedCount(asked.String())
	return n > 0 && n < seedCount(own)
}

// seedCount returns n for the seeds from 1 to n, and 0 for any others.
func seedCount(text string) int {
	n, _ := strconv.Atoi(strings.TrimPrefix(text, "1.."))
	return n
}
