package reports

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

func sentencesOnScreen(f Finding) (all []string) {
	for _, r := range f.Screen().Steps {
		all = append(all, r.Sentence())
	}
	return all
}

// chargedTwice has a check that complains of order 4, among writes of its neighbors.
func chargedTwice(separator string) Finding {
	s := &system{}
	for i, order := range []string{"3", "4", "4", "5"} {
		s.redis([]int{user1, user2}[i%2], "HSETNX charges order"+separator+order+" 1", "1")
	}
	s.redis(0, "HVALS charges", "4")
	return s.finding(s.fails(0, history.ProcessFailure{Kind: history.DeclaredFailure, Message: "order 4 is charged 2 times"}))
}

func TestTheScreenHasBothTimesOfWhatHappenedTwice(t *testing.T) {
	for _, separator := range []string{"-", ":", "/", "_", ""} {
		steps := strings.Join(sentencesOnScreen(chargedTwice(separator)), "\n")
		assert.Equal(t, 2, strings.Count(steps, "order"+separator+"4 1"), steps)
		assert.NotRegexp(t, `order.?[35]`, steps)
	}
}

func TestTheStepsOfTheScreenAreTheChiefOnesOfTheStory(t *testing.T) {
	f := lostUpdate()
	var chief, shown []int
	for i, s := range Story(f) {
		if s.Chief {
			chief = append(chief, i+1)
		}
	}
	for _, r := range f.Screen().Steps {
		shown = append(shown, r.Number)
	}
	require.NotEmpty(t, shown)
	assert.Equal(t, shown, chief)
}

func TestOnlyAStepOfTheSubjectOrOfTheEvidenceIsPointedAt(t *testing.T) {
	a := &recorded.Annotations{Stacks: [][]recorded.Line{{{File: "charge.py", Number: 18}}, {{File: "next.py", Number: 28}}}}
	charge, next := event{rank: course, Step: Step{Text: "sets order-4", Stack: 1}}, event{rank: decisive, Step: Step{Text: "sets /next", Stack: 2}}
	assert.Empty(t, timeline{events: []event{next}, subject: "order-4"}.pointer(a))
	assert.Equal(t, a.Stacks[0], timeline{events: []event{charge, next}, subject: "order-4"}.pointer(a))
	next.Contradiction = true
	assert.Equal(t, a.Stacks[1], timeline{events: []event{next, charge}, subject: "order-4"}.pointer(a))

	next.declares = true
	assert.Empty(t, timeline{events: []event{next}}.pointer(a), "a declaration only reports")
	charge.op = &history.Op{Kind: history.Wire}
	assert.Equal(t, a.Stacks[0], timeline{events: []event{charge, next}}.pointer(a), "it rests on that request")
}

func TestEachFormBeginsWithWhatBrokeAndWhatItNeeds(t *testing.T) {
	f := lostUpdate()
	f.Title, f.Needs, f.Commands = "", []Need{NeedsUpgrade}, []outcome.Command{{}}
	f.Finding.Signature, f.Finding.Message = "final-check: order # is charged # times", "order 4 is charged 2 times"
	assert.Contains(t, f.Headline(), "order 4 is charged 2 times")
	for _, text := range []string{screen(t, f), textOf(t, f), markdownOf(t, f)} {
		assert.Regexp(t, `(?s)^.{0,400}order 4 is charged 2 times.{0,100}The failure needs the upgrade`, text)
	}
	assert.Contains(t, markdownOf(t, f), "Run the command in the directory in which the test ran.")
}

func TestAStopCountsAsOneFault(t *testing.T) {
	s := &script{}
	begins := func(kind, note string, client int) {
		s.fact(history.Fact{Kind: history.FaultOn, Note: note, Fault: &history.Fault{Kind: kind, Who: history.Target{Kind: "client", Index: client}}})
		s.log.Facts[len(s.log.Facts)-1].At = 0
	}
	begins("stop", "the clause", 1)
	begins("pause", "a part", 1)
	begins("expire", "a part", 1)
	begins("kill", "a later part", 2)
	s.log.Facts[3].At = 1
	f := lostUpdate()
	f.Finding.Evidence, f.Outcome.History = nil, &s.log
	f.Outcome.Faults = []outcome.FaultCount{{Kind: "stop", Fired: 1}}
	assert.Equal(t, []string{"Its plan has 1 fault: pause+expire+kill."}, f.Screen().Needs)
	assert.Equal(t, []string{
		"fault begins: client A is paused (pause); the sessions of client A are expired on purpose (expire)",
		"fault goes on: client B is killed (kill)",
	}, sentencesOnScreen(f))
}

func TestAPlanThatShrankToNothingWasShrunk(t *testing.T) {
	f := lostUpdate()
	f.ShrunkTo = Size{}
	assert.Contains(t, f.Shrunk(), "Shrunk from 11 faults")
}

func TestAServerThatContradictsItselfHasItsRestart(t *testing.T) {
	s := &script{}
	first := s.fact(history.Fact{Kind: history.Committed, Server: 3, Zxid: 2})
	s.at(10)
	s.fact(history.Fact{Kind: history.Started, Server: 3})
	f := lostUpdate()
	f.Finding.Evidence, f.Outcome.History = []uint64{first, s.fact(history.Fact{Kind: history.Committed, Server: 3, Zxid: 1})}, &s.log
	assert.Equal(t, []string{"server 3 commits zxid 0x2", "server 3 starts", "server 3 commits zxid 0x1"}, sentencesOnScreen(f))
}

func TestAUsersRunHasNoCheckerOfTheServers(t *testing.T) {
	f := lostUpdate()
	f.Outcome.Checks = []outcome.Check{{Name: "agreement"}, {Name: "belief"}}
	assert.Equal(t, f.Outcome.Checks[1:], f.Checks())
}
