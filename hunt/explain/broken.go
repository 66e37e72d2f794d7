package explain

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/node/bugs"
	"github.com/zoobreak/zoobreak/recipes/naive"
	"github.com/zoobreak/zoobreak/scenarios/register"
)

// The kinds.
const (
	mistake     = "mistake"
	bug         = "bug"
	registerBug = "bug of register"
	rule        = "rule"
	invariant   = "invariant"
	recipe      = "recipe"
	hazard      = "hazard"
	faultKind   = "fault"
	trigger     = "trigger"
)

// The labels of details that several kinds have.
const (
	breaks   = "Violates"
	takes    = "Trigger"
	brokenBy = "Violated by"
	right    = "Expected"
	lesson   = "Lesson"
)

func (b *Book) addMistakes() {
	for _, m := range naive.Catalogue() {
		scenario := "naive-" + strings.ToLower(m.ID)
		e := &Entry{Kind: mistake, Name: m.ID, Summary: m.Name, aliases: []string{scenario, scenario + "-fixed"}}
		e.Text = []string{"The assumption: " + m.Idea}
		e.detail(takes, m.Trigger)
		if m.Policy != "" {
			e.detail("With a client", "that retries as "+m.Policy+" does")
		}
		e.detail(breaks, b.promise(m.Rule))
		e.detail("Symptom", m.Symptom)
		e.detail("Fix", m.Fix)
		e.detail("Seen in", strings.Join(m.Where, "; "))
		e.Fix = fixes[m.ID]
		e.Commands = []Command{{"zoobreak hunt " + scenario, "shows the failure"}, {"zoobreak hunt " + scenario + "-fixed", "runs the fix, under the same faults"}}
		b.add(e)
	}
}

func (b *Book) addBugs() {
	for _, x := range bugs.All() {
		e := &Entry{Kind: bug, Name: string(x.Bug), Summary: x.Summary}
		if x.Found() {
			e.detail(breaks, b.promise(x.Breaks))
			e.Commands = []Command{{fmt.Sprintf("zoobreak hunt %s --bug %s", x.Scenario, x.Bug), "switches it on, and finds it"}, {"zoobreak hunt " + x.Scenario, "runs the same without it"}}
		} else {
			e.detail(breaks, "no hunt has found a violation yet")
			e.Commands = []Command{{fmt.Sprintf("zoobreak hunt handovers wire --bug %s --for 10m", x.Bug), "looks for it"}}
		}
		e.detail("Seen in", x.Jira)
		b.add(e)
	}
	for _, x := range RegisterBugs() {
		e := &Entry{Kind: registerBug, Name: x.Name, Summary: x.Summary}
		e.detail(breaks, "register-linearizable: \"A read returns the value of the last write before it.\"")
		e.Commands = []Command{{"zoobreak hunt register --bug " + x.Name + " --seeds 1..1000", "switches it on, and finds it"}}
		b.add(e)
	}
}

// RegisterBugs returns the bugs of the service in scenarios/register.
func RegisterBugs() []Named {
	return []Named{
		{register.AckBeforeSync, "a server acknowledges a value before it is synced to disk"},
		{register.DeposedServes, "a primary answers reads without confirming that it is still the primary"},
		{register.Forgets, "a primary acknowledges a write and keeps the old value"},
	}
}

// Named is a name and what it stands for.
type Named struct{ Name, Summary string }
