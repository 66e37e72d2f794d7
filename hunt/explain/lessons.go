package explain

import (
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/reports/correct"
)

// teaches says, for each lesson of the course, which rules are broken by who does not know it.
var teaches = map[string]string{
	"stale-read":   "HAND-ON OBSERVE GROUP-past CACHE-past O7-session-monotonic O7-sync T2-one-image R3-own-writes R5-sync-then-read R7-timely",
	"torn-read":    "CONFIG NO-LEADER RING ALL-OR-NONE O12-multi-atomic W4-all-or-nothing",
	"missed-value": "CACHE REVOKE BARRIER-gate BARRIER-enter BARRIER-leave BARRIER-together BARRIER-tell O10-watch-contract N1-watch-once N3-nothing-missed",
	"herd":         "HERD NO-LEAK FIFO RW-FIFO",
	"outlived":     "DONE GROUP-settled PARTS-owned PARTS-stable U6-phantom-acquire O9-ephemeral-contract S3-silent-ends S5-ephemerals",
	"deposed":      "ME-effect ME-effect-fenced ME-belief ME-live lock-linearizable EPOCH GRACE STAB KNOWS-END RW-ME RW-effect SEM SEM-effect DONE-OWNER O17-session-life S4-told-of-end",
	"lost-answer":  "LIVE NO-ORPHAN U7-orphan-node definite-outcome TAKE-ONCE NO-LOSS COUNTER VALUE EXECUTED O16-asked-once W6-at-most-once",
	"lost-middle":  "O17-session-owner W3-client-order",
}

// lessonOf names the lesson that is about why a rule breaks, if there is one.
func (b *Book) lessonOf(rule string) string {
	for _, l := range b.lessons {
		if slices.Contains(strings.Fields(teaches[l.Name]), rule) {
			return l.Naive.Name + ": " + l.Choice
		}
	}
	return ""
}

// addLessons adds the rules that lessons break: what one would like to count on.
func (b *Book) addLessons() {
	for _, l := range b.lessons {
		e := &Entry{Kind: rule, Name: l.Rule.ID, Summary: l.Rule.Quote, aliases: []string{l.Rule.Checker, l.Naive.Name, l.Fixed.Name}}
		e.Text = []string{"The service does not guarantee that. " + sentence(l.Choice)}
		e.detail("Precondition", correct.Precondition(l.Rule.Threat))
		e.detail(right, correct.Answer(l.Rule.ID))
		e.detail("Fix", l.Instead)
		e.Commands = []Command{{"zoobreak hunt " + l.Naive.Name, "shows the failure"}, {"zoobreak hunt " + l.Fixed.Name, "runs the fix, under the same faults"}}
		b.add(e)
	}
}

// addOfRegister adds the rules of the service in scenarios/register.
func (b *Book) addOfRegister() {
	linearizable := &Entry{Kind: rule, Name: "register-linearizable", Summary: "A read returns the value of the last write before it."}
	linearizable.detail(right, correct.Answer(linearizable.Name))
	b.add(linearizable, b.Of(registerBug)...)

	progress := &Entry{Kind: rule, Name: "register-progress", Summary: "When all faults are over, writes succeed again."}
	progress.detail(right, correct.Answer(progress.Name))
	progress.Commands = []Command{{"zoobreak hunt register", "checks it"}}
	b.add(progress)
}
