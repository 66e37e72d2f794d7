package play

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// The screen is that of the oldest terminals: 80 columns, and 24 lines with the one that is typed.
const (
	columns = 79
	label   = 11
)

// Hello is what there is to say at first.
func (g *Game) Hello() string {
	var b strings.Builder
	for _, paragraph := range g.Task() {
		b.WriteString(wrap(paragraph) + "\n")
	}
	return b.String() + g.Look()
}

// Task says what there is to be broken.
func (g *Game) Task() []string {
	all := []string{g.stage.Scenario.Name + ": " + g.stage.Scenario.Summary + "."}
	if g.stage.Idea != "" {
		all = append(all, "The assumption: "+g.stage.Idea)
	}
	all = append(all, "You are the adversary: the clients and servers run by themselves, and you choose the faults.")
	if g.stage.Goal != "" {
		all = append(all, fmt.Sprintf("Violate this: %q", g.stage.Goal))
	}
	if g.stage.Known != nil && len(faultsOf(g.stage.Known)) == 0 {
		all = append(all, "It needs no fault: you can just watch.")
	}
	if len(g.stage.ByItself) > 0 {
		all = append(all, "These are violated even without a fault, and do not count: "+strings.Join(g.stage.ByItself, "; ")+".")
	}
	return all
}

// Look shows what there is now, or how it ended.
func (g *Game) Look() string {
	if g.now().over() {
		return g.ending()
	}
	var b strings.Builder
	b.WriteString("\n")
	for _, r := range g.Rows() {
		r.write(&b)
	}
	b.WriteString("next (Enter) | delay lose pause crash expire WHO | wait undo hint end quit | ?\n")
	return b.String()
}

// Row is one thing to know of the moment. Without lines there is nothing to say.
type Row struct {
	Label string
	Lines []string
	most  int // as a terminal has room for
}

// Rows is what there is now; none if it has ended.
func (g *Game) Rows() []Row {
	now := g.now()
	if now.over() {
		return nil
	}
	s := state{travel.Behind(now.moments, now.at)}
	rows := []Row{{now.now.String(), []string{fmt.Sprintf("%s so far; a session ends after %v of silence", strikes(now.plan), now.plan.Session)}, 1}}
	for _, c := range g.clients() {
		rows = append(rows, Row{"client " + c, []string{s.client("client " + c)}, 1})
	}
	return append(rows,
		Row{"servers", []string{s.servers(now.plan.Servers)}, 1},
		Row{"znodes", s.znodes(now.plan.Servers), 5},
		Row{"outside", s.resources(), 2},
		Row{"faults now", s.Whats(travel.Faults), 2},
		Row{"just now", now.latest(), 4},
		Row{"in flight", now.onTheWay(), 3},
	)
}

func (r Row) write(b *strings.Builder) {
	lines, name := r.Lines, r.Label
	if len(lines) > r.most {
		left := len(lines) - r.most + 1
		lines = append(slices.Clone(lines[:r.most-1]), fmt.Sprintf("and %d more: print", left))
	}
	for _, line := range lines {
		b.WriteString(fit(fmt.Sprintf("%-*s %s", label, name, reports.Printable(line)), columns) + "\n")
		name = ""
	}
}

// state is what there is at a moment, in few words.
type state struct{ travel.State }

// client says in one line what a client believes, and what it waits for.
func (s state) client(who string) string {
	has := s.State[who]
	said := []string{session(has[travel.Session])}
	switch has[travel.Program] {
	case travel.Down:
		said = []string{"is down"}
	case travel.Exited:
		said = []string{"has exited"}
	}
	if has[travel.Holds] != "" {
		said = append([]string{"believes that it holds " + has[travel.Holds]}, said...)
	}
	for _, what := range s.Whats(who) {
		if strings.HasPrefix(what, travel.WaitsFor) {
			said = append(said, what)
		}
	}
	return strings.Join(said, "; ")
}

func session(believed string) string {
	switch {
	case believed == "":
		return "no session"
	case strings.HasSuffix(believed, travel.Overdue):
		return "ITS SESSION HAS ENDED, and it does not know"
	case strings.HasPrefix(believed, "0x"):
		return "session open"
	}
	return "session " + believed
}

func (s state) servers(n int) string {
	var all []string
	for i := range n {
		all = append(all, fmt.Sprintf("%d %s", i+1, s.State[fmt.Sprintf("server %d", i+1)][travel.Role]))
	}
	return strings.Join(all, ", ")
}

// znodes are those of the leader, or of the first server that has any.
func (s state) znodes(servers int) (lines []string) {
	var owner string
	for i := range servers {
		server := fmt.Sprintf("server %d", i+1)
		if len(s.State[travel.Trees+server]) > 0 && (owner == "" || s.State[server][travel.Role] == travel.Leading) {
			owner = travel.Trees + server
		}
	}
	for _, path := range s.Whats(owner) {
		lines = append(lines, path+"  "+ownerFirst(s.State[owner][path]))
	}
	return lines
}

// ownerFirst says of a znode whose it is before anything else.
func ownerFirst(znode string) string {
	rest, owner, ephemeral := strings.Cut(znode, ", ephemeral of ")
	if !ephemeral {
		return znode
	}
	return "of " + owner + ", " + rest
}

// resources are what the clients change outside of the service.
func (s state) resources() (lines []string) {
	for of, has := range s.State { //tidy:order-free sorted below
		if name, ok := strings.CutPrefix(of, "resource "); ok && has["value"] != "" {
			lines = append(lines, fmt.Sprintf("%s = %s, written by %s", held.CounterName(name), has["value"], has["written by"]))
		}
	}
	sorting.Values(lines)
	return lines
}

// latest is what has just happened, by whoever did it.
func (t turn) latest() (lines []string) {
	for i := t.at - 1; i >= 0 && t.moments[i].At == t.now && t.moments[i].Host == t.moments[t.at-1].Host; i-- {
		if t.matters(&t.moments[i]) {
			lines = append(lines, asked(t.moments[i].Sentence()))
		}
	}
	slices.Reverse(lines)
	return lines
}

// numbered is a question for a node whose number only the answer says.
var numbered = regexp.MustCompile(`(\bcreate\w* \S*)\d{10}$`)

// asked is the sentence without what nobody can know yet.
func asked(sentence string) string {
	return numbered.ReplaceAllString(strings.TrimSuffix(sentence, reports.Unanswered), "$1")
}

func (t turn) onTheWay() (lines []string) {
	for _, op := range t.pending(t.at) {
		who, what := reports.ClientName(op.Client), strings.TrimSpace(strings.TrimPrefix(string(op.Kind), "effect.")+" "+op.Name)
		if op.Kind == history.Wire {
			what = strings.TrimSpace(op.Name + " " + string(op.Path))
		}
		if t.done(op, t.at) {
			lines = append(lines, "to "+who+": it is done, "+what)
		} else {
			lines = append(lines, "from "+who+": "+asked(what))
		}
	}
	return lines
}

// fit cuts what is too long for a line.
func fit(s string, n int) string {
	if r := []rune(s); len(r) > n {
		return string(r[:n-3]) + "..."
	}
	return s
}

// wrap breaks a paragraph into lines, between words.
func wrap(text string) string {
	var b strings.Builder
	width := 0
	for i, word := range strings.Fields(text) {
		word = reports.Printable(word)
		switch {
		case i == 0:
		case width+1+len(word) > columns:
			b.WriteString("\n")
			width = 0
		default:
			b.WriteString(" ")
			width++
		}
		b.WriteString(word)
		width += len(word)
	}
	return b.String()
}
