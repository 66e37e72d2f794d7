package reports

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/printable"
	"github.com/zoobreak/zoobreak/reports/correct"
)

// Size measures a plan.
type Size struct {
	Faults  int `json:"faults"`
	Ops     int `json:"ops"`
	Clients int `json:"clients"`
}

func (s Size) String() string {
	if s.Ops == 0 { // a user's program makes its own
		return printable.Count(s.Faults, "fault") + " and " + printable.Count(s.Clients, "client")
	}
	return printable.Count(s.Faults, "fault") + ", " + printable.Count(s.Ops, "operation") + " and " + printable.Count(s.Clients, "client")
}

// Finding is the input of a report: a Record, the run that shows it, and what the front end adds. If the record has no
// rule, the report is of a run that violated none.
type Finding struct {
	Record
	Outcome *outcome.Outcome // the run that shows it, with History and Plan
	Title   string           // heading of the Markdown report; empty means rule, class and message
	Export  string           // the command that writes a module in which go test shows it, if one can
	Analyse string           // the command that adds an analysis, if one can

	MoreCommands []Detail // further commands, each after what it is for
	Dir          string   // where it is saved
	FromFolder   string   // the command that replays the plan in Dir, for a test whose Command names its kept plan
	OfHunt       bool     // the page of the hunt that found it lies beside Dir
	Files        []string // in its directory, with slashes: the output of its processes, and their log files

	Holds, Breaks []string // conditions tried around the finding
	NotExercised  []string // conditions nobody tried

	Severity  string        // what the broken rule costs; empty if it is somebody else's
	Versions  string        // of what ran it
	Explained []Explanation // what the names in it mean
	Analysis  *Analysis     // what it hangs on; nil if nobody has looked
	Plot      []byte        // of the timeline, as SVG, for the page
	Messages  []Message     // that the network delivered, if they were recorded

	decoded decodedTraffic
}

// Explanation is what there is to know of a rule, a mistake or a bug.
type Explanation struct {
	Title   string
	Text    []string
	Steps   []string // what happens, one after the other
	StepsOf string   // whose story the steps are, if another's
	Details []Detail
	Fix     string // a diff, from the code of a mistake to code that avoids it
}

// Detail is one more thing to know.
type Detail struct{ Label, Text string }

// Message is one that the network delivered.
type Message struct {
	Sent, At clock.Instant // to the microsecond; Sent is just before At if nobody knows it
	From, To string        // "server 1", "client A", Outside
	Bytes    int           // 0: it only began or ended a connection
}

// Outside is the host of what a lock protects, which is no part of the service.
const Outside = "outside"

// violatesNothing reports whether the report is of a run without a finding.
func (f Finding) violatesNothing() bool {
	return f.Finding.Rule == "" && f.Outcome != nil && f.Outcome.Verdict != outcome.Fail
}

func (f Finding) heading() string {
	if f.violatesNothing() {
		return fmt.Sprintf("No violation found [%s]: %s", f.Kind(), f.Finding.Message)
	}
	return fmt.Sprintf("%s: %s", f.Label(), f.shortened(f.Finding.Message+f.firstCause()))
}

// Label names the violated rule by its title and id, with the class of the finding:
// "Lost update under a lock, rule ME-effect [limitation]". A custom rule has no title.
func (f Finding) Label() string {
	label := fmt.Sprintf("%s [%s]", f.Finding.Rule, f.Kind())
	if title := cmp.Or(shortHeadline(f.anomaly()), correct.Title(f.Finding.Rule)); title != "" {
		return title + ", rule " + label
	}
	return label
}

// RuleName is the title of the violated rule, followed by its id.
func (f Finding) RuleName() string { return correct.Name(f.Finding.Rule) }

// Kind is the class of the finding, and who can notice it if that is known.
func (f Finding) Kind() string {
	if f.violatesNothing() {
		return f.Outcome.Verdict.String()
	}
	if f.Finding.Visible == "" {
		return string(f.Finding.Class)
	}
	return fmt.Sprintf("%s, %s", f.Finding.Class, f.Finding.Visible)
}

// Headline names the finding in a few words: what was run, and the shape of what happened there.
func (f Finding) Headline() string {
	switch {
	case f.Title != "":
		return f.Title
	case f.Program != "":
		return f.Program + ": " + f.Shape()
	}
	return f.Outcome.Scenario + ": " + f.Shape()
}

// HeadlineHasMessage reports whether the message needs no line of its own.
func (f Finding) HeadlineHasMessage() bool {
	quotesMessage := f.Title == "" && len(f.Finding.Stack) == 0 && f.anomaly() == "" && strings.Contains(f.Finding.Signature, "#")
	return f.Finding.Message == "" || quotesMessage && len(f.Finding.Message) < longHeadline
}

// Shape is what happened, in short: the title of the rule, and the case that the signature names.
func (f Finding) Shape() string {
	_, shape, _ := strings.Cut(f.Finding.Signature, ": ")
	switch title := correct.Title(f.Finding.Rule); {
	case len(f.Finding.Stack) > 0:
		return panicTitle(f.Finding.Stack)
	case f.anomaly() != "":
		return f.anomaly()
	case f.violatesNothing():
		return "no violation found"
	case shape == "":
		return f.RuleName()
	case strings.Contains(shape, "#"): // a signature has that in place of each number
		return cmp.Or(title, f.Finding.Rule) + ": " + shortHeadline(f.Finding.Message)
	case title != "":
		return title + " (" + shape + ")"
	case !strings.Contains(shape, " "): // a word says little by itself
		return f.Finding.Rule + ", " + shape
	}
	return shape
}

// Correct says what would have been right; empty if the rule is somebody else's.
func (f Finding) Correct() string { return correct.Answer(f.Finding.Rule) }

// Shrunk says how much of the plan was needed.
func (f Finding) Shrunk() string {
	if f.ShrunkFrom == (Size{}) && f.ShrunkTo == (Size{}) {
		return "Not shrunk."
	}
	if f.ShrinkRuns == 0 {
		return fmt.Sprintf("The plan has %s.", f.ShrunkTo)
	}
	if f.ShrunkFrom == f.ShrunkTo && f.hasFewDelays() { // one fault has drawn many delays, and now names one
		return fmt.Sprintf("The plan has %s.", f.ShrunkTo)
	}
	if f.ShrunkFrom == f.ShrunkTo {
		return fmt.Sprintf("Not shrunk: %s.", f.ShrunkTo)
	}
	return fmt.Sprintf("Shrunk from %s to %s, in %s.", f.ShrunkFrom, f.ShrunkTo, printable.Count(f.ShrinkRuns, "run"))
}

// Confirmed says how the replays went. It calls the run deterministic only if all of them agreed.
func (f Finding) Confirmed() string {
	if f.Outcome.Tier == "process" && !f.Outcome.Exact {
		return "in real time"
	}
	agreed, replays := f.Mismatches == 0 && f.Reproduced == f.Of, fmt.Sprintf("replayed %d of %d", f.Reproduced, f.Of)
	if a := f.Analysis; a != nil && a.Fresh.Of > 0 {
		agreed, replays = agreed && a.Fresh.Shown == a.Fresh.Of, fmt.Sprintf("reproduced %d of %d in fresh processes", a.Fresh.Shown, a.Fresh.Of)
	} else if f.Of == 0 {
		return commaSeparated(tier(f.Outcome), "not replayed yet")
	}
	switch {
	case !f.Outcome.Exact:
		return commaSeparated(tier(f.Outcome), replays)
	case agreed:
		return "deterministic, " + replays
	}
	return "replays differ, " + replays
}

// tier names the runtime of a run's guests. It is empty for a run without guests.
func tier(o *outcome.Outcome) string {
	if o.Exact && o.Tier != "B" {
		return ""
	}
	return cmp.Or(tiers[o.Tier].Label, oneLine(o.Tier))
}

// commaSeparated joins two phrases, of which either may be empty.
func commaSeparated(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + ", " + b
}

// Origin says what was run.
func (f Finding) Origin() string {
	program := f.Program
	if program == "" {
		program = f.Outcome.Scenario
	}
	return fmt.Sprintf("%s, seed %s", program, f.Outcome.Seed)
}

// Conditions says what the processes are, if they have roles, and where the
// program holds and breaks, as far as known.
func (f Finding) Conditions() []string {
	var all []string
	for _, c := range []struct {
		label string
		items []string
	}{
		{"Processes", f.Roles()}, {"Traffic", f.trafficGaps()},
		{"Holds", f.Holds}, {"Breaks", f.Breaks}, {"Not exercised", f.NotExercised},
	} {
		if len(c.items) > 0 {
			all = append(all, c.label+": "+strings.Join(c.items, ", ")+".")
		}
	}
	return all
}
