package play

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/reports"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// blow makes a fault of what was typed behind its command.
type blow func(g *Game, argument string) (fault.Clause, error)

// strike makes a command of a blow: the fault begins at once, behind all that has been seen.
func strike(b blow) func(g *Game, argument string) string {
	return func(g *Game, argument string) string {
		c, err := b(g, argument)
		if err == nil {
			c.At = g.now().after()
			err = g.add(c)
		}
		if err != nil {
			return complain(err)
		}
		return ""
	}
}

// complain makes a sentence of an error.
func complain(err error) string {
	text := err.Error()
	return wrap(strings.ToUpper(text[:1])+text[1:]+".") + "\n"
}

// after is the next full microsecond. At the same instant the fault would come first.
func (t turn) after() clock.Span {
	return clock.Span(time.Duration(t.now).Truncate(time.Microsecond) + time.Microsecond)
}

// add runs the plan anew with one more fault. What has been seen stays as it was.
func (g *Game) add(c fault.Clause) error {
	now := g.now()
	if now.over() {
		return errors.New(ended)
	}
	plan := *now.plan
	plan.Faults = append(slices.Clone(plan.Faults), c)
	if err := g.stage.Scenario.Admit(&plan); err != nil {
		return errors.New(strings.TrimPrefix(err.Error(), fmt.Sprintf("faults[%d]: ", len(now.plan.Faults))))
	}
	next, err := carryOut(&plan, g.stage.ByItself, g.with)
	if err != nil {
		return err
	}
	if !samePast(now.run, next, now.at) {
		return errors.New("the replay differed: these clients are not deterministic on the stock Go runtime; try --tier B")
	}
	if done := next.out.Faults[len(plan.Faults)-1]; done.Refused > 0 {
		return errors.New("refused: that is outside the fault model")
	} else if done.Fired == 0 {
		return errors.New("no effect: the fault had no target")
	}
	g.turns = append(g.turns, turn{next, next.until(clock.Instant(c.At)), clock.Instant(c.At)})
	return nil
}

// whom reads who a fault is for, and for how long it lasts.
func (g *Game) whom(argument string) (who fault.Who, d clock.Span, err error) {
	name, text, _ := strings.Cut(hostKind.ReplaceAllString(argument, ""), " ")
	if who, err = g.who(name); err != nil {
		return who, 0, err
	}
	lasts, problem := length(strings.TrimSpace(text), time.Second)
	if problem != "" {
		err = errors.New(strings.TrimSuffix(problem, ".\n"))
	}
	return who, clock.Span(lasts), err
}

// hostKind is the word before a host's letter or number on the screen.
var hostKind = regexp.MustCompile(`(?i)^(client|server) +`)

// who reads A, client A, 2, server 2, leader, follower or servers.
func (g *Game) who(name string) (fault.Who, error) {
	name = hostKind.ReplaceAllString(name, "")
	plan := g.now().plan
	if n, err := strconv.Atoi(name); err == nil && n >= 1 && n <= plan.Servers {
		return fault.Server(n), nil
	}
	for c := range plan.Clients {
		if strings.EqualFold(reports.ClientName(c+1), "client "+name) && !slices.Contains(plan.Idle, c+1) {
			return fault.Client(c + 1), nil
		}
	}
	for _, who := range []fault.Who{fault.Leader(), fault.Follower(), fault.Servers()} {
		if name != "" && who.String() == name {
			return who, nil
		}
	}
	problem := fmt.Sprintf("say who: %s, 1 to %d, leader, follower or servers", strings.Join(g.clients(), ", "), plan.Servers)
	if name != "" {
		problem = fmt.Sprintf("no host is called %q; ", name) + problem
	}
	return fault.Who{}, errors.New(problem)
}

// Who names everybody that something can happen to.
func (g *Game) Who() []string {
	all := g.clients()
	for i := range g.now().plan.Servers {
		all = append(all, strconv.Itoa(i+1))
	}
	return append(all, "leader", "follower", "servers")
}

// clients returns the letters of those that do something.
func (g *Game) clients() (all []string) {
	plan := g.now().plan
	for c := range plan.Clients {
		if !slices.Contains(plan.Idle, c+1) {
			all = append(all, strings.TrimPrefix(reports.ClientName(c+1), "client "))
		}
	}
	return all
}

// host is the name of a single host in the story.
func (g *Game) host(name string) (host, problem string) {
	who, err := g.who(name)
	switch {
	case err != nil:
		return "", complain(err)
	case who.Index == 0:
		return "", fmt.Sprintf("The role %s can move to another host; write a client (A) or a server (2).\n", name)
	}
	return history.Target{Kind: who.Kind, Index: who.Index}.String(), ""
}

func lasting(k fault.Kind) blow {
	return func(g *Game, argument string) (fault.Clause, error) {
		who, d, err := g.whom(argument)
		return fault.Clause{Kind: k, Who: who, For: d}, err
	}
}

var (
	delay = lasting(fault.Isolate)
	pause = lasting(fault.Pause)
	crash = lasting(fault.Kill)
)

func lose(g *Game, argument string) (fault.Clause, error) {
	who, err := g.who(argument)
	return fault.Clause{Kind: fault.HalfOpen, Who: who}, err
}

// expire cuts a client off for long enough: servers find out at their next tick but one that a session has
// timed out.
func expire(g *Game, argument string) (fault.Clause, error) {
	who, err := g.who(argument)
	if err == nil && who.Kind != "client" {
		err = fmt.Errorf("only clients have sessions; say which: %s", strings.Join(g.clients(), ", "))
	}
	return fault.Clause{Kind: fault.Cut, Who: who, For: g.now().plan.Session * 3 / 2}, err
}

// clientByLetter finds clients as the screen names them, in a clause, which counts them.
var clientByLetter = regexp.MustCompile(`\bclient ([A-Z])\b`)

func anything(_ *Game, argument string) (fault.Clause, error) {
	text := clientByLetter.ReplaceAllStringFunc(argument, func(s string) string {
		return fmt.Sprintf("client %d", s[len(s)-1]-'A'+1)
	})
	c, err := fault.Parse("at 0s " + text)
	switch {
	case argument == "":
		return c, errors.New("say which, such as: fault for 2s slowlink client A by 50ms")
	case err != nil: // whose words it repeats
		_, why, _ := strings.Cut(err.Error(), `": `)
		return c, errors.New(why)
	}
	return c, nil
}
