package judge

import "github.com/zoobreak/zoobreak/checkers/silence"

// The row about what was declared, and has stopped or was late.

// addSuspect adds an entry that no check of the outcome has. Like any other, it is excused if an earlier row covers it.
func (j *judge) addSuspect(s silence.Suspect) {
	cited := j.citedBy(s.Finding)
	j.entries = append(j.entries, &entry{
		Finding: s.Finding, kind: s.Kind, process: s.Process, since: cited.earliest, at: cited.latest,
		check: noCheck, innocent: s.Innocent, sent: s.Sent, delayed: s.Delayed,
	})
}

// unproven makes a finding of each suspect that no earlier row has excused.
func (j *judge) unproven(e *entry) decision {
	if e.innocent == "" {
		return decision{}
	}
	return unlikely(e, e.innocent)
}
