package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/zoobreak/zoobreak/checkers/recipes"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/recipes/naive"
	"github.com/zoobreak/zoobreak/scenarios"
	"github.com/zoobreak/zoobreak/sim/fault"
)

func (b *Book) addHazards() {
	for _, h := range recipes.Hazards() {
		e := &Entry{Kind: hazard, Name: h, Summary: strings.Join(about[key(hazard, h)], " ")}
		var by []*Entry
		for _, m := range naive.Catalogue() {
			if m.Hazard == h {
				by = append(by, b.Find(m.ID)...)
			}
		}
		e.detail("Exposes", names(by)...)
		if len(by) == 0 {
			e.Commands = []Command{{"zoobreak hunt " + occurs(h), "counts how often it occurs"}}
		}
		b.add(e, by...)
	}
}

// occurs is a scenario in which a hazard does that breaks no mistake.
func occurs(h string) string {
	if h == recipes.AskedFor {
		return "recipe-revocable-lock"
	}
	return "recipe-lock"
}

func (b *Book) addFaults() {
	for _, k := range fault.Kinds() {
		e := &Entry{Kind: faultKind, Name: string(k.Kind), Summary: k.Summary}
		e.detail("Targets", targets(k)...)
		e.detail("In a plan", example(k).String())
		if k.Kind.Damages() {
			e.detail("Refused", "if it is outside the fault model, unless the plan sets beyond")
		}
		e.Commands = b.drawing(func(s *scenarios.Scenario) bool { return slices.Contains(s.Faults.Kinds, k.Kind) })
		if k.Kind.IsOptional() {
			e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that has it; see docs/faults.md"}}
		}
		b.add(e)
	}
}

func targets(k fault.Info) (all []string) {
	for _, t := range []struct {
		is   fault.Targets
		said string
	}{
		{fault.AServer, "a server"}, {fault.Group, "some servers"}, {fault.Ensemble, "all servers"},
		{fault.AClient, "a client"}, {fault.ALink, "a link between two hosts"},
	} {
		if k.Can&t.is != 0 {
			all = append(all, t.said)
		}
	}
	if k.Can&fault.Own != 0 {
		all = append(all, "but a guest only on the deterministic runtime")
	}
	return all
}

// example is a clause of the kind as a plan has it.
func example(k fault.Info) fault.Clause {
	c := fault.Clause{At: clock.Span(2 * time.Second), Kind: k.Kind, Who: fault.Servers()}
	switch {
	case k.Kind == fault.Hold, k.Kind == fault.QuietEnd:
		c.Who, c.On, c.Nth = fault.It(), fault.OnRacing, 1
	case k.Kind == fault.Stop:
		c.Who, c.On, c.Request, c.Nth, c.With = fault.It(), fault.OnReply, "exists:/leader=own", 1, "reset+cut+expire"
	case k.Kind == fault.SlowThread:
		c.Who, c.Point, c.Visit = fault.Client(1), "Gate.pass:monitor", 1
	case k.Kind == fault.LostReply:
		c.At, c.Who, c.Point, c.Visit = 0, fault.Client(1), "Orders.place:create", 1
	case k.Can&fault.AServer != 0:
		c.Who = fault.Server(1)
	case k.Can&fault.AClient != 0:
		c.Who = fault.Client(1)
	}
	if k.Takes&fault.Time != 0 {
		c.For = clock.Span(5 * time.Second)
	}
	if k.Takes&fault.Delay != 0 {
		c.Extra = clock.Span(50 * time.Millisecond)
	}
	if k.Takes&fault.Shift != 0 {
		c.Shift = fault.Signed(time.Minute)
	}
	if k.Takes&fault.Percent != 0 {
		c.Percent = 150
	}
	if k.Takes&fault.Bandwidth != 0 {
		c.Bandwidth = 2000
	}
	if k.Takes&fault.OneStage != 0 {
		c.Stage = "commit"
	}
	return c
}

// drawing names a scenario whose plans have something.
func (b *Book) drawing(has func(s *scenarios.Scenario) bool) []Command {
	i := slices.IndexFunc(b.library, func(s *scenarios.Scenario) bool { return s.Exact() && has(s) })
	if i < 0 {
		return nil
	}
	return []Command{{"zoobreak hunt " + b.library[i].Name, "draws it, among others, and counts how often it had an effect"}}
}

func (b *Book) addTriggers() {
	for _, x := range fault.Events() {
		e := &Entry{Kind: trigger, Name: x.Name, Summary: x.Summary}
		e.Text = []string{"A fault can wait for this event, and so hit a narrow window."}
		c := fault.Clause{On: x.Name, Nth: 3, For: clock.Span(5 * time.Second), Kind: fault.Isolate, Who: fault.It()}
		ofMessage := x.Name == fault.OnSending || x.Name == fault.OnReceiving
		if ofMessage {
			c.Kind, c.For = fault.Reset, 0
		}
		e.detail("In a plan", fmt.Sprintf("%s (at the third occurrence, to the process that caused it)", c))
		switch {
		case x.Name == fault.OnAcquire, x.Name == fault.OnRead:
			e.Commands = []Command{{"zoobreak hunt recipe-lock", "draws it, among others"}}
		case c.AtCrashPoint():
			e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that uses it; HuntCluster draws it"}}
		case ofMessage, x.Name == fault.OnUnusual, slices.Contains([]string{fault.OnRequest, fault.OnReplying, fault.OnReply, fault.OnWatching, fault.OnAuthenticating, fault.OnRewatching}, x.Name):
			e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that uses it; see docs/faults.md"}}
		case x.Name == fault.OnHolding, x.Name == fault.OnStaying, x.Name == fault.OnWaiting, x.Name == fault.OnRacing, x.Name == fault.OnOutdated:
			e.Commands = []Command{{"zoobreak replay DIR", "replays a finding that uses it; hunts of ZooKeeper clients draw it"}}
		case x.By == fault.AClient:
			e.Commands = []Command{{"zoobreak run recipe-lock --plan FILE", "runs a plan that uses it; no seed draws it"}}
		default:
			e.Commands = b.drawing(func(s *scenarios.Scenario) bool { return slices.Contains(s.Faults.Events, x.Name) })
		}
		b.add(e)
	}
}
