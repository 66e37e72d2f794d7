package explain

import (
	"fmt"

	"github.com/zoobreak/zoobreak/checkers/defects"
)

const defect = "defect"

func (b *Book) addDefects() {
	for _, d := range defects.Table {
		e := &Entry{Kind: defect, Name: d.Name, Summary: d.Effect, Steps: []string{}, Text: []string{d.Blame(), d.Advice()}}
		e.detail("To accept", fmt.Sprintf("Accept %q as you would a rule. Other findings with the same signature still fail.", d.Name))
		e.Commands = []Command{{"zoobreak explain library-defect", "describes the warning"}}
		b.add(e)
	}
}
