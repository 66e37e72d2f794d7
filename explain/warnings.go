package explain

import (
	"fmt"

	"github.com/zoobreak/zoobreak/internal/warnings"
)

const warning = "warning"

var effectOfGroup = map[warnings.Group]string{
	warnings.MayBeBug: "It may be a bug. It fails a strict test, unless it is accepted.",
	warnings.Weakens:  "It weakens the test, and fails nothing.",
	warnings.Note:     "It is only a note, which shows in verbose output and in the hunt's report.",
}

func (b *Book) addWarnings() {
	for _, row := range warnings.Rows() {
		e := &Entry{Kind: warning, Name: string(row.Kind), Summary: row.Meaning, Steps: []string{}, Text: []string{effectOfGroup[row.Group]}}
		e.detail("Remedy", row.Remedy)
		e.detail("To accept", fmt.Sprintf("Accept %q as you would a rule. Verbose output has a narrower pattern for each warning.", row.Kind))
		e.Commands = []Command{{"zoobreak list warnings", "lists all kinds"}}
		b.add(e)
	}
}
