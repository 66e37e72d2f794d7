package judge

import (
	"github.com/zoobreak/zoobreak/internal/histories/silence"
	"github.com/zoobreak/zoobreak/internal/warnings"
)

// The row about what was declared, and has stopped or was late.

// addSuspect adds an entry that no check of the outcome has. Like any other, it is excused if an earlier row covers it.
func (j *judge) addSuspect(s silence.Suspect) {
	cited := j.citedBy(s.Finding)
	j.entries = append(j.entries, &entry{
		Finding: s.Finding, kind: s.Kind, process: s.Process, since: cited.earliest, at: cited.latest,
		check: noCheck, level: warnings.Level2, innocent: s.Innocent,
	})
}

// unproven covers every suspect, so none stands unless the test is strict at level 2.
func (j *judge) unproven(e *entry) decision {
	if e.innocent == "" {
		return decision{}
	}
	return doubt(e, e.innocent)
}
