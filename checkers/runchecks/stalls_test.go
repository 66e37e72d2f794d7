package runchecks

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
)

// stallSignature returns that of a finding about the task b. In the steps, "+a" makes a task due and "-a" completes it.
func stallSignature(rule, steps string) string {
	log, found := &history.Log{}, outcome.Finding{Rule: rule, Signature: rule + ": jobs"}
	for i, step := range strings.Fields(steps) {
		f := history.Fact{At: clock.Instant(i) * clock.Instant(time.Second), Path: "jobs", Guest: &history.Guest{Data: step[1:]}}
		kinds := map[byte]history.FactKind{'+': factkind.DeclaredEnqueued, '-': factkind.DeclaredProcessed}
		if rule == "within" {
			kinds = map[byte]history.FactKind{'+': factkind.DeclaredWithin, '-': factkind.DeclaredHappened}
			f.Guest.Statement = &recorded.Statement{Name: "jobs", ID: step[1:], Limit: time.Second}
		}
		f.Kind = kinds[step[0]]
		log.Fact(f)
		if step == "+b" {
			found.Evidence = []uint64{log.Facts[i].Seq}
		}
	}
	log.Fact(history.Fact{At: clock.Instant(time.Minute), Kind: factkind.PropertiesAwaited})
	found.Evidence = append(found.Evidence, log.Facts[len(log.Facts)-1].Seq)
	checks := []outcome.Check{{Findings: []outcome.Finding{found}}}
	NameStalls(log, checks)
	return checks[0].Findings[0].Signature
}

func TestAStallIsNamedByTheFateOfLaterTasks(t *testing.T) {
	for steps, want := range map[string]string{
		"+a -a +b +c -c +d -d": "; later ones are done",
		"+a -a +b +c +d":       "; nothing is done any more",
		"+b +c -c +d +e":       "; nothing is done any more",
		"+a -a +b":             "",
		"+a +b -a":             "",
		"+b +c -c -b":          "",
	} {
		for _, rule := range []string{"within", "item-processed"} {
			assert.Equal(t, rule+": jobs"+want, stallSignature(rule, steps), steps)
		}
	}
}

func TestAnAcceptedDeadlineMatchesItsFinerSignatures(t *testing.T) {
	signature := stallSignature("within", "+b +c +d")
	for _, pattern := range []string{"within", "jobs", "within: jobs", signature} {
		assert.True(t, outcome.Matches(pattern, "within", signature), pattern)
	}
	assert.False(t, outcome.Matches("within: jobs; later ones are done", "within", signature))
}
