package explain

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history/warnings"
)

const warning = "warning"

var effects = map[warnings.Result]string{
	warnings.Finding:   "It is a finding: it fails the test, unless it is accepted.",
	warnings.NoVerdict: "It leaves the test without a verdict, unless it is accepted.",
	warnings.Note:      "It is a note: the test passes.",
}

func (b *Book) addWarnings() {
	for _, row := range warnings.Rows() {
		e := &Entry{Kind: warning, Name: string(row.Kind), Summary: row.Meaning, Steps: []string{}}
		e.Text = []string{effects[row.Result]}
		if row.OfProgram && row.Result != warnings.Finding {
			e.Text[0] += " A strict test makes a finding of it."
		}
		for _, former := range row.Formerly {
			e.aliases = append(e.aliases, string(former))
		}
		e.detail("Remedy", row.Remedy)
		e.detail("To accept", fmt.Sprintf("Accept %q as you would a rule. Verbose output has a narrower pattern for each warning.", row.Kind))
		e.Commands = []Command{{"zoobreak list warnings", "lists all kinds"}}
		b.add(e)
	}
}
