package explain

import (
	"github.com/zoobreak/zoobreak/scenarios"
)

const pattern = "pattern"

func (b *Book) addPatterns() {
	for _, p := range scenarios.PatternDescriptions() {
		e := &Entry{Kind: pattern, Name: p.Name, Summary: p.Summary, Steps: []string{}}
		e.Text = []string{"A pattern is one way in which a hunt draws faults. Each fault of a plan names its pattern."}
		e.detail("Needs", p.Needs...)
		e.Commands = []Command{{"zoobreak list patterns", "lists all patterns"}}
		b.add(e)
	}
}
