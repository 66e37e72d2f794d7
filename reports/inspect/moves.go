package inspect

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/travel"
)

func anything(*travel.Moment) bool { return true }

func isStep(m *travel.Moment) bool { return m.Number > 0 }

// seek goes to the next event of a kind, or back to the last one.
func (w *Walk) seek(by int, is func(*travel.Moment) bool) string {
	for i := w.at + by; i >= 0 && i < len(w.moments); i += by {
		if is(&w.moments[i]) {
			w.at = i
			return w.here()
		}
	}
	return "There is none.\n"
}

// next also understands "next fault" and "next server 2", which would else be taken for a plain step.
func (w *Walk) next(of string) string {
	switch of {
	case "":
		return w.seek(1, anything)
	case "fault":
		return w.seek(1, func(m *travel.Moment) bool { return m.Fault })
	}
	return w.nextOf(of)
}

func (w *Walk) nextOf(who string) string {
	host, problem := w.host(who)
	if problem != "" {
		return problem
	}
	return w.seek(1, func(m *travel.Moment) bool { return m.Host == host })
}

func (w *Walk) nextWith(words string) string {
	return w.seek(1, func(m *travel.Moment) bool { return strings.Contains(m.Sentence(), words) })
}

// jump goes to the event with a number, or to the last one up to a time.
func (w *Walk) jump(to string) string {
	if n, err := strconv.Atoi(to); err == nil && n >= 1 && n <= len(w.moments) {
		w.at = n - 1
		return w.here()
	}
	d, err := time.ParseDuration(to)
	if err != nil || d < 0 {
		return fmt.Sprintf("%q is neither a time, such as 5.2s, nor an event from 1 to %d.\n", reports.Printable(to), len(w.moments))
	}
	w.at = 0
	for i := range w.moments {
		if w.moments[i].At <= clock.Instant(d) {
			w.at = i
		}
	}
	return w.here()
}

// host is whom a person means by 2, A, server 2, node 2, client A or the name of a resource.
func (w *Walk) host(who string) (host, problem string) {
	var all []string
	for _, of := range w.everybody() {
		if of == who || of == strings.Replace(who, "node ", "server ", 1) || strings.HasSuffix(of, " "+who) {
			return of, ""
		}
		all = append(all, of)
	}
	for _, a := range w.actors() { // a host that has a name keeps its number
		if of := a.String(); a.Kind != actor.Tree && (of == who || strings.HasSuffix(of, " "+who)) {
			return w.nameOf(a), ""
		}
	}
	return "", fmt.Sprintf("There is no host %q; the hosts are %s.\n", reports.Printable(who), strings.Join(all, ", "))
}

// everybody returns the names of all that act or have a value at some time, in alphabetical order.
func (w *Walk) everybody() (names []string) {
	for _, a := range w.actors() {
		if a.Kind != actor.Tree {
			names = append(names, w.nameOf(a))
		}
	}
	sorting.Values(names)
	return names
}

func (w *Walk) nameOf(a actor.Actor) string {
	if w.finding.Outcome == nil {
		return a.String()
	}
	return a.NameIn(w.finding.Outcome.History)
}

func (w *Walk) actors() (all []actor.Actor) {
	for _, m := range w.moments {
		all = append(all, m.Place)
		for _, c := range m.Changes {
			all = append(all, c.Owner)
		}
	}
	return actor.Sorted(all)
}

// here tells the event, and what it changed.
func (w *Walk) here() string {
	if len(w.moments) == 0 {
		return "The finding has no history.\n"
	}
	m := w.moments[w.at]
	line := fmt.Sprintf("%d/%d  %s  %s", w.at+1, len(w.moments), m.At, reports.Printable(m.Sentence()))
	if n := m.Number; n > 0 {
		line += fmt.Sprintf("  <- step %d of %d", n, len(w.steps))
	}
	if m.Contradiction {
		line += ", contradiction"
	}
	before := travel.Behind(w.moments, w.at)
	for _, c := range m.Changes {
		line += fmt.Sprintf("\n    %s, %s: %s", reports.Printable(c.Of), reports.Printable(c.What), change(before[c.Of][c.What], c.Now))
	}
	return line + "\n"
}

func change(was, now string) string {
	was, now = reports.Printable(was), reports.Printable(now)
	switch {
	case was == "":
		return now
	case now == "":
		return was + " (removed)"
	}
	return was + " -> " + now
}

// tell lists the story.
func (w *Walk) tell() string {
	var b strings.Builder
	for i, s := range w.steps {
		here := " "
		if s.Moment == w.at {
			here = ">"
		}
		fmt.Fprintf(&b, "%s%3d. %s  %s\n", here, i+1, s.At, reports.Printable(s.Sentence()))
	}
	return b.String()
}

var treeAsked = regexp.MustCompile(`^tree( |$)`)

// print says what somebody has now, or everybody, or which znodes there are.
func (w *Walk) print(what string) string {
	state := travel.Behind(w.moments, w.at+1)
	if treeAsked.MatchString(what) {
		return w.tree(state, strings.TrimSpace(strings.TrimPrefix(what, "tree")))
	}
	if what != "" {
		host, problem := w.host(what)
		if problem != "" {
			return problem
		}
		return card(state, host)
	}
	all := ""
	for _, of := range w.everybody() {
		all += card(state, of)
	}
	return all + w.tree(state, "")
}

// inFlight lists the messages that have been sent, and will arrive. Their times are to the microsecond.
func (w *Walk) inFlight(string) string {
	if len(w.finding.Messages) == 0 {
		return "No messages were recorded.\n"
	}
	var b strings.Builder
	now := w.moments[w.at].At
	for _, m := range w.finding.Messages {
		if m.Bytes > 0 && m.Sent <= now && now < m.At {
			fmt.Fprintf(&b, "%s to %s: %d bytes, due at %s\n", reports.Printable(m.From), reports.Printable(m.To), m.Bytes, m.At)
		}
	}
	return cmp.Or(b.String(), "There is none.\n")
}

func card(state travel.State, of string) string {
	if len(state[of]) == 0 {
		return reports.Printable(of) + ": nothing\n"
	}
	var b strings.Builder
	fmt.Fprintln(&b, reports.Printable(of))
	for _, what := range state.Whats(of) {
		fmt.Fprintf(&b, "  %-16s %s\n", reports.Printable(what), reports.Printable(state[of][what]))
	}
	return b.String()
}

// tree tells each znode at or below a path once, with the servers that have it so.
func (w *Walk) tree(state travel.State, under string) string {
	owners := slices.DeleteFunc(w.actors(), func(a actor.Actor) bool { return a.Kind != actor.Tree || state[a.String()] == nil })
	var lines []string
	have := map[string][]string{}
	for _, owner := range owners {
		of := owner.String()
		for _, path := range state.Whats(of) {
			if under != "" && under != "/" && path != under && !strings.HasPrefix(path, under+"/") {
				continue
			}
			line := fmt.Sprintf("  %s  %s", reports.Printable(path), reports.Printable(state[of][path]))
			if have[line] == nil {
				lines = append(lines, line)
			}
			have[line] = append(have[line], actor.ServerNumber(owner.Number).String())
		}
	}
	sorting.Values(lines)
	var b strings.Builder
	for _, line := range lines {
		at := ""
		if len(have[line]) < len(owners) {
			at = "  (only " + strings.Join(have[line], ", ") + ")"
		}
		b.WriteString(line + at + "\n")
	}
	if len(lines) == 0 {
		return "This history created no znode there.\n"
	}
	return "znodes\n" + b.String()
}
