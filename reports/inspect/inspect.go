package inspect

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// Walk is somebody's way through a finding.
type Walk struct {
	finding reports.Finding
	moments []travel.Moment
	steps   []travel.Step
	at      int    // the event that was last
	last    string // the command that an empty line repeats
}

// Begin stands behind the last event of the contradiction, or behind the first of all.
func Begin(f reports.Finding) *Walk {
	model := travel.ModelOf(f)
	w := &Walk{finding: f, moments: model.Moments, steps: model.Steps, last: "next"}
	for i, m := range w.moments {
		if m.Contradiction {
			w.at = i
		}
	}
	return w
}

// Behind stands behind the first n of some moments, which have no story.
func Behind(moments []travel.Moment, n int) *Walk {
	return &Walk{moments: moments, at: n - 1, last: "next"}
}

// Hello is what there is to say at first.
func (w *Walk) Hello() string {
	return reports.Printable(w.finding.Headline()) + "\n" + w.here() + "\"help\" lists the commands.\n"
}

// command is something that can be asked.
type command struct {
	name, argument, does string
	do                   func(w *Walk, argument string) string
}

// commands are in the order in which help tells them. A function makes them, since help is one.
func commands() []command {
	return []command{
		{"next", "", "to the next event; an empty line repeats the last command", (*Walk).next},
		{"back", "", "to the previous event", func(w *Walk, _ string) string { return w.seek(-1, anything) }},
		{"step", "", "to the next step of the timeline", func(w *Walk, _ string) string { return w.seek(1, isStep) }},
		{"fault", "", "to where the next fault begins or ends", func(w *Walk, _ string) string { return w.next("fault") }},
		{"of", "HOST", "to the next event of a host: of server 2, of 2, of client A, of A", (*Walk).nextOf},
		{"to", "WORDS", "to the next event whose text has these words", (*Walk).nextWith},
		{"go", "TIME|N", "to a time, such as 5.2s, or to an event by its number", (*Walk).jump},
		{"print", "HOST|tree PATH", "a host's state: print 2, print A, print tree /lock; without an argument, all of it", (*Walk).print},
		{"messages", "", "the messages in flight", (*Walk).inFlight},
		{"previous", "", "to the previous step of the timeline", func(w *Walk, _ string) string { return w.seek(-1, isStep) }},
		{"story", "", "the whole timeline, with the current position", func(w *Walk, _ string) string { return w.tell() }},
		{"help", "", "this list", func(*Walk, string) string { return help() }},
		{"quit", "", "leave", nil},
	}
}

// Do carries out a command, and reports whether it was the last.
func (w *Walk) Do(line string) (answer string, over bool) {
	if strings.TrimSpace(line) == "" {
		line = w.last
	}
	name, argument, _ := strings.Cut(strings.TrimSpace(line), " ")
	c, problem := called(name)
	if problem != "" {
		return problem, false
	}
	w.last = line
	if c.do == nil {
		return "", true
	}
	if len(w.moments) == 0 && c.name != "help" {
		return "The finding has no history.\n", false
	}
	return c.do(w, strings.TrimSpace(argument)), false
}

// called finds a command by its first letters. The first that fits is meant.
func called(name string) (found command, problem string) {
	for _, c := range commands() {
		if strings.HasPrefix(c.name, name) {
			return c, ""
		}
	}
	return found, fmt.Sprintf("There is no command %q; \"help\" lists them.\n", reports.Printable(name))
}

func help() string {
	var b strings.Builder
	for _, c := range commands() {
		fmt.Fprintf(&b, "  %-24s %s\n", strings.TrimSpace(c.name+" "+c.argument), c.does)
	}
	b.WriteString("A prefix of a command is enough; if several match, the first in this list is used.\n")
	return b.String()
}
