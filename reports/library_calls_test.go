package reports

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func TestEachWayThroughALibraryIsListedOnce(t *testing.T) {
	s := &script{}
	s.at(2000)
	first := s.op(history.Op{Client: clientB, Kind: history.Wire, Name: "create", Path: "/a", Status: history.OK})
	second := s.op(history.Op{Client: clientB, Kind: history.Wire, Name: "delete", Path: "/a", Status: history.OK})
	leads := s.fact(history.Fact{Kind: history.DeclaredLeader, Client: clientB, Path: "/a", Guest: &history.Guest{}})
	f := s.ofProcesses()
	f.Finding.Evidence = append([]uint64{first, second, leads}, f.Finding.Evidence...)
	assert.NotContains(t, screen(t, f), "was sent by")

	f.Outcome.History.Annotations = &recorded.Annotations{
		Stacks: [][]recorded.Line{
			{{File: "Main.java", Number: 9, Function: "Main.main"}},
			{{File: "Latch.java", Number: 50, Function: "Latch.reset"}, {File: "Latch.java", Number: 8, Function: "Latch.stateChanged"}},
			{{File: "Latch.java", Number: 70, Function: "Latch.check"}},
		},
		Sites: []recorded.Site{{Position: first, Stack: 1, Library: 2}, {Position: second, Stack: 1, Library: 2}, {Position: leads, Stack: 1, Library: 3}},
	}
	text := screen(t, f)
	assert.Regexp(t, `Step \d \(delete\) was sent by Latch.java:50 Latch.reset < Latch.java:8 Latch.stateChanged\.`, text)
	assert.Contains(t, text, "is in a listener, called by Latch.java:70 Latch.check.")
	assert.Equal(t, 1, strings.Count(text, ") was sent by"), text)
}

func TestTheWayOfTheFirstLeadIsNotRepeatedForItsStep(t *testing.T) {
	s := connectedProgram()
	s.send(s.stack("claim", 11), recorded.Part{Name: "create", Path: "/leader", Ephemeral: true})(history.Unknown)
	s.notes.Stacks = append(s.notes.Stacks, []recorded.Line{{File: "Latch.java", Number: 50, Function: "Latch.reset"}})
	s.notes.Sites[len(s.notes.Sites)-1].Library = recorded.StackID(len(s.notes.Stacks))
	text, _ := s.brief(t, s.stall())
	assert.Contains(t, text, "It was sent by Latch.java:50")
	assert.Contains(t, text, "sends create /leader")
	assert.Equal(t, 1, strings.Count(text, "was sent by"), text)
}

func TestOnlyDeepFramesWithoutSourceCountAsThoseOfAJar(t *testing.T) {
	own := []recorded.Line{{File: "Retry.java"}, {File: "Client.java"}, {File: "Ledgers.java"}, {File: "LedgersTest.java"}}
	a := &recorded.Annotations{Sources: []recorded.Excerpt{{Around: own[0]}, {Around: own[1]}, {Around: own[2]}, {Around: own[3], Text: []string{"delete();"}}}}
	assert.Equal(t, own[:3], inJars(a, own))
	assert.Empty(t, inJars(a, own[1:]))
}
