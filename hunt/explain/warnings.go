package explain

import (
	"fmt"

	"github.com/zoobreak/zoobreak/history/warnings"
)

const warning = "warning"

var effectOfGroup = map[warnings.Group]string{
	warnings.MayBeBug: "It may be a bug.",
	warnings.Weakens:  "It weakens the test.",
	warnings.Note:     "It is only a note, which shows in verbose output and in the hunt's report.",
}

var effectOfLevel = map[warnings.Level]string{
	warnings.Level1: " It fails a strict test, unless it is accepted.",
	warnings.Level2: " It fails a test with strict=2, unless it is accepted.",
}

func (b *Book) addWarnings() {
	for _, row := range warnings.Rows() {
		e := &Entry{Kind: warning, Name: string(row.Kind), Summary: row.Meaning, Steps: []string{}}
		e.Text = []string{effectOfGroup[row.Group] + effectOfLevel[row.FailsAt]}
		e.detail("Remedy", row.Remedy)
		e.detail("To accept", fmt.Sprintf("Accept %q as you would a rule. Verbose output has a narrower pattern for each warning.", row.Kind))
		e.Commands = []Command{{"zoobreak list warnings", "lists all kinds"}}
		b.add(e)
	}
}
