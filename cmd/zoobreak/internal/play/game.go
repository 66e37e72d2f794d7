package play

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/reports/inspect"
	"github.com/zoobreak/zoobreak/reports/travel"
)

// Game is one person's attempt to break something.
type Game struct {
	stage Stage
	with  Program
	turns []turn // the last is now; going back takes it away
}

// turn is where somebody was in a run: at an instant, and behind so many of its moments.
type turn struct {
	*run
	at  int
	now clock.Instant
}

// when is a turn behind so many moments, at the instant of the last.
func when(r *run, at int) turn {
	if at == 0 {
		return turn{r, 0, 0}
	}
	return turn{r, at, r.moments[at-1].At}
}

// Begin begins a game where the first client has asked for something.
func Begin(s Stage, with Program) (*Game, error) {
	r, err := carryOut(s.Plan, s.ByItself, with)
	if err != nil {
		return nil, err
	}
	first := 0
	for first < len(r.moments) && len(r.pending(first)) == 0 {
		first, _ = r.behind(first, everything)
	}
	return &Game{stage: s, with: with, turns: []turn{when(r, first)}}, nil
}

// over reports whether there is nothing more to see: it is broken, or the world has come to its end.
func (t turn) over() bool { return t.at >= t.shown }

const ended = "The game is over; undo goes back, quit leaves"

func everything(*travel.Moment) bool { return true }

func (g *Game) now() turn { return g.turns[len(g.turns)-1] }

// command is something that can be asked.
type command struct {
	name, argument, does string
	do                   func(g *Game, argument string) string
}

// commands are in the order in which help tells them. A function makes them, since help is one.
func commands() []command {
	return []command{
		{"next", "[WHO]", "run to the next event, or to WHO's next; also Enter", (*Game).next},
		{"wait", "TIME", "time passes", (*Game).wait},
		{"delay", "WHO [TIME]", "delay traffic to and from WHO by TIME (1s)", strike(delay)},
		{"lose", "WHO", "messages in flight are lost, and neither end is notified", strike(lose)},
		{"pause", "WHO [TIME]", "pause WHO for TIME (1s)", strike(pause)},
		{"crash", "WHO [TIME]", "kill WHO, and restart it after TIME (1s)", strike(crash)},
		{"expire", "CLIENT", "partition WHO until its session expires", strike(expire)},
		{"fault", "CLAUSE", "any other fault, such as: for 2s slowlink leader by 50ms", strike(anything)},
		{"undo", "", "take back the last command", (*Game).undo},
		{"print", "[WHO|tree PATH]", "WHO's state, or the znodes of each server", (*Game).print},
		{"hint", "", "describe a way to violate the rule", func(g *Game, _ string) string { return g.hint() }},
		{"end", "", "run to the end without further faults", func(g *Game, _ string) string { return g.goTo(len(g.now().moments)) }},
		{"help", "", "this", func(*Game, string) string { return help() }},
		{"quit", "", "leaves", nil},
	}
}

// Do carries out a command, and reports whether it was the last.
func (g *Game) Do(line string) (answer string, over bool) {
	said, over := g.Act(line)
	if said == "" && !over {
		said = g.Look()
	}
	return said, over
}

// Act is Do for who looks by himself: it says nothing if something has happened.
func (g *Game) Act(line string) (said string, over bool) {
	name, argument, _ := strings.Cut(strings.TrimSpace(line), " ")
	name = strings.ToLower(name) // the buttons begin with a capital
	if name == "?" {
		name = "help"
	}
	for _, c := range commands() {
		if !strings.HasPrefix(c.name, name) {
			continue
		}
		if c.do == nil {
			return "", true
		}
		return c.do(g, strings.TrimSpace(argument)), false
	}
	return fmt.Sprintf("There is no command %q; ? lists them.\n", reports.Printable(name)), false
}

func help() string {
	var b strings.Builder
	for _, c := range commands() {
		fmt.Fprintf(&b, "%-21s %s\n", strings.TrimSpace(c.name+" "+c.argument), c.does)
	}
	b.WriteString("WHO: a client (A), a server (2), leader, follower or servers.\nThe first letters of a command are enough.\n")
	return b.String()
}

// goTo lets time pass until so many moments are behind.
func (g *Game) goTo(at int) string {
	now := g.now()
	if now.over() {
		return ended + ".\n"
	}
	g.turns = append(g.turns, when(now.run, min(at, now.shown)))
	return ""
}

func (g *Game) next(who string) string {
	now := g.now()
	wanted := everything
	if who != "" {
		host, problem := g.host(who)
		if problem != "" {
			return problem
		}
		wanted = func(m *travel.Moment) bool { return m.Host == host }
	}
	next, ok := now.behind(now.at, wanted)
	if !ok && who != "" {
		return fmt.Sprintf("There are no more events of %s.\n", who)
	}
	return g.goTo(next)
}

func (g *Game) wait(text string) string {
	d, problem := length(text, 0)
	if problem != "" {
		return problem
	}
	now := g.now()
	t := now.now.Add(d)
	at := now.until(t)
	if now.over() || at >= now.shown || t >= clock.Instant(now.plan.Duration) {
		return g.goTo(len(now.moments))
	}
	g.turns = append(g.turns, turn{now.run, at, t})
	return ""
}

func (g *Game) undo(string) string {
	if len(g.turns) == 1 {
		return "There is nothing to undo.\n"
	}
	g.turns = slices.Delete(g.turns, len(g.turns)-1, len(g.turns))
	return ""
}

func (g *Game) print(what string) string {
	now := g.now()
	answer, _ := inspect.Behind(now.moments, now.at).Do("print " + what)
	return answer
}

func (g *Game) hint() string {
	if g.stage.Hint == "" {
		return "This scenario has none.\n"
	}
	return wrap("It takes: "+g.stage.Hint+".") + "\n"
}

// length reads a time, such as 2.5s, or 2.5.
func length(text string, unsaid time.Duration) (d time.Duration, problem string) {
	if text == "" && unsaid > 0 {
		return unsaid, ""
	}
	if text == "" {
		return 0, "Say how long: 2s, or 300ms.\n"
	}
	d, err := time.ParseDuration(text)
	if err != nil {
		d, err = time.ParseDuration(text + "s")
	}
	if err != nil || d <= 0 {
		return 0, fmt.Sprintf("%q is not a duration; write 2s, or 300ms.\n", reports.Printable(text))
	}
	return d, ""
}
