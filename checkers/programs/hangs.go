package programs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// hang is the programs that have not returned for one reason.
type hang struct {
	shape    string
	texts    []string
	evidence []uint64
	defect   string // of a library, if one explains all of them
}

// checkHangs finds programs that have not returned although no program has made progress for a long time.
func checkHangs(x *run, r *checkers.Result) {
	if len(x.Censuses) == 0 && x.Healed != nil && x.End == nil {
		r.Undecided(checkers.NoEnd)
	}
	if len(x.Censuses) == 0 || x.Censuses[0].Guest.Patience == 0 {
		return
	}
	c := x.Censuses[0]
	turns, waits := x.turns()
	r.Examined(turns)
	r.Threat(waited, waits)
	if x.Quiet(x.lastElection(c), c.At) <= c.Guest.Patience {
		return
	}
	for _, h := range x.hangs(c, r) {
		r.NextDefect = h.defect
		r.Find(Stuck, h.shape, outcome.Bug, slices.Concat(h.evidence, x.lastTurn()), "the programs were told to stop at %s, and at %s: %s",
			c.Guest.Since, c.At, strings.Join(h.texts, "; "))
	}
}

func (x *run) hangs(c *held.Census, r *checkers.Result) (all []hang) {
	for _, main := range c.Goroutines {
		if !main.Guest.Group.Main {
			continue
		}
		r.Examined(1)
		stuck, why := blocker(c, main), x.causeOfHang(x.Process(main.Client), c)
		h := describeHang(r, main, stuck, why)
		about := excuses.Case{Kind: excuses.Hang, Client: main.Client, By: c.Seq, At: c.At, Strict: c.Guest.Strict}
		switch why.shape {
		case unansweredHandshake:
			about.Goroutine, about.Since = stuck.Guest.Group, c.At.Add(-held.Recently)
		case createdTwice:
			about.Nodes = []wire.Path{why.node}
		}
		e := excuses.For(x.Index, about)
		h.defect = e.DefectName()
		if e.Result != excuses.Bug {
			show(r, contradiction{rule: Stuck, text: h.texts[0], evidence: h.evidence}, e)
			continue
		}
		if i := slices.IndexFunc(all, func(o hang) bool { return o.shape == h.shape }); i >= 0 {
			all[i].texts, all[i].evidence = append(all[i].texts, h.texts...), append(all[i].evidence, h.evidence...)
			if all[i].defect != h.defect {
				all[i].defect = ""
			}
		} else {
			all = append(all, h)
		}
	}
	sorting.Func(all, func(a, b hang) int { return strings.Compare(a.shape, b.shape) })
	return all
}

// describeHang makes a shape of up to three parts: where the program waits, for which goroutine, and why.
func describeHang(names hostNamer, main, stuck *history.Fact, why cause) hang {
	g := stuck.Guest.Group
	h := hang{shape: "waits in " + familyOf(main.Guest.Group), evidence: append(why.evidence, stuck.Seq)}
	text := fmt.Sprintf("%s is blocked (%s) at %s", who(names, main.Client), g.State, where(g))
	switch {
	case stuck != main:
		h.shape += outcome.Finer + "for a goroutine in " + functionOf(g)
		text = fmt.Sprintf("a goroutine of %s, and its program waits at %s", text, main.Guest.Group.Top())
	case g.State == "sleep":
		text = fmt.Sprintf("%s is still running, and sleeps at %s", who(names, main.Client), where(g))
	}
	if why.shape != "" {
		h.shape += outcome.Finer + why.shape
		text += ": " + why.text
	}
	h.texts = []string{text}
	return h
}

// familyOf names the function by which earlier releases identified a hang. Users have it in Accept and Expect, so it cannot
// change: the innermost function of a module with a domain name, or else the outermost function.
func familyOf(g *history.Group) string {
	for _, s := range g.Stack {
		if host, _, inModule := strings.Cut(s.Function, "/"); inModule && strings.Contains(host, ".") {
			return s.Name()
		}
	}
	if len(g.Stack) == 0 {
		return g.Top().Name()
	}
	return g.Stack[len(g.Stack)-1].Name()
}

// blocker returns the goroutine that a program's main goroutine most likely waits for, or main itself. That is the
// newest one which began in the package where main waits and is blocked in a call to another package. A library's own
// loops stay within their package, so they do not qualify. If main waits in a test, any goroutine of that test will do.
func blocker(c *held.Census, main *history.Fact) *history.Fact {
	at := main.Guest.Group.Top()
	if main.Guest.Group.State == "sleep" {
		return main
	}
	var inTest *history.Fact
	for _, f := range slices.Backward(c.Goroutines) {
		own := f.Guest.Group.Own()
		if f.Guest.Group.Main || f.Client != main.Client || len(own) == 0 || own[len(own)-1].Package != at.Package || f.Guest.Group.State == "sleep" {
			continue
		}
		if own[0].Package != at.Package {
			return f
		}
		if inTest == nil && at.Origin == history.InTest {
			inTest = f
		}
	}
	return cmp.Or(inTest, main)
}

// lastElection returns since when no program has declared itself leader, but no earlier than they were told to stop.
func (x *run) lastElection(c *held.Census) clock.Instant {
	since := c.Guest.Since
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind == history.DeclaredLeader && f.Seq < c.Seq {
			since = max(since, f.At)
		}
	}
	return since
}

// lastTurn returns the last grant of a lock, and its release if there was one. They show whether there is a holder to wait for.
func (x *run) lastTurn() []uint64 {
	var grant *history.Op
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Kind == history.Acquire && op.Status == history.OK && (grant == nil || op.Return > grant.Return) {
			grant = op
		}
	}
	if grant == nil {
		return nil
	}
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Kind == history.Release && op.Client == grant.Client && op.Call > grant.Return {
			return []uint64{grant.Call, op.Call}
		}
	}
	return []uint64{grant.Call}
}

// turns counts grants of locks, and those that had to wait for another client's release.
func (x *run) turns() (turns, waits int) {
	var releases []uint64
	for i := range x.Ops {
		if op := &x.Ops[i]; op.Kind == history.Release && op.Return > 0 {
			releases = append(releases, op.Return)
		}
	}
	sorting.Values(releases)
	for i := range x.Ops {
		op := &x.Ops[i]
		if op.Kind != history.Acquire || op.Status != history.OK {
			continue
		}
		turns++
		if next, _ := slices.BinarySearch(releases, op.Call+1); next < len(releases) && releases[next] < op.Return {
			waits++
		}
	}
	return turns, waits
}
