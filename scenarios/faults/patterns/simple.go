package patterns

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// A crowded plan can hide a bug that one fault shows, since a later fault repairs the damage, and its finding takes many runs
// to shrink. So the first seeds of each root begin with one plain fault. They are few, because a run tries only one place.

// Simple names the run with which such a seed begins.
const Simple = "simple"

// simple is no row of the table, because its run comes before all patterns. Only its kills and pauses need a request.
var simple = &Pattern{
	Name: Simple, Needs: []Need{needsZooKeeper, needsFaults, needsClients, needsKnownKinds}, Share: always,
	Requested: true, Kinds: []fault.Kind{fault.Kill, fault.Pause}, Alone: &OwnRun{}, Draw: addSimpleFault,
}

// needsKnownKinds leaves out a Go test that has asked for only the basic faults. The gate keeps to the list of a file.
var needsKnownKinds = Need{"", func(s *System) bool { return s.Defaults || s.Gate.Listed }}

// simpleFaults has an entry for each of the first seeds of a root. Each returns false if the test has no such fault.
var simpleFaults = []func(d *Draft, timed fault.Clause) (fault.Clause, bool){
	simpleExpiry, simpleCut, simpleLostReply, simpleKill, simplePause,
}

// placeInRoot counts from 0.
func placeInRoot(seed uint64) uint64 { return (max(seed, 1) - 1) % defaults.SeedsPerRoot }

// BeginsSimply reports whether a seed may begin with a simple run.
func BeginsSimply(seed uint64) bool { return placeInRoot(seed) < uint64(len(simpleFaults)) }

// AimsSimply reports whether that run goes by an observation. The first of a root does not, so nothing delays its finding.
func AimsSimply(seed uint64) bool { return placeInRoot(seed) > 0 }

// addSimpleFault goes through the clients, because they may have different roles. Each root begins with another.
func addSimpleFault(d *Draft) {
	place, root := placeInRoot(d.Turn+1), d.Turn/defaults.SeedsPerRoot
	if !BeginsSimply(d.Turn + 1) {
		return
	}
	timed := fault.Clause{Who: fault.Client(1 + int((place+root)%uint64(d.Clients))), At: d.afterSetUp()}
	if c, exists := simpleFaults[place](d, timed); exists {
		d.Add(c)
	}
}

// afterSetUp is a time by which programs have started, and after which most of their load is still to come.
func (d *Draft) afterSetUp() clock.Span {
	earliest := max(d.Menu.From, min(startUp, d.Menu.Until/2))
	return d.drawer().span("at", earliest, max(earliest, d.Menu.Until/2))
}

func simpleExpiry(_ *Draft, c fault.Clause) (fault.Clause, bool) {
	c.Kind = fault.Expire
	return c, true
}

func simpleCut(d *Draft, timed fault.Clause) (fault.Clause, bool) {
	c := d.drawer().caveat(fault.Cut, fault.OnHolding, 1)
	return d.atHolderOr(c, timed), d.maySendRequests()
}

// maySendRequests is false for programs that were seen not to use ZooKeeper.
func (s *System) maySendRequests() bool { return s.Seen == nil || len(s.Seen.Classes) > 0 }

func simplePause(d *Draft, timed fault.Clause) (fault.Clause, bool) {
	c := d.drawer().caveat(fault.Pause, fault.OnAcquire, 1)
	// Only thorough lets a pause grow with the session, or outlast those that the pattern pauses draws.
	c.For, c.Scaled = min(d.drawer().pastSession(), clock.Span(2*d.Menu.Session)), d.Thorough
	return d.atHolderOr(c, timed), d.PausesClients && clientPauses.appliesTo(d.System)
}

// atHolderOr keeps a fault that waits for a holder only if the programs declare one, and it may wait from their start.
func (d *Draft) atHolderOr(c, timed fault.Clause) fault.Clause {
	if d.Seen == nil || !d.Seen.Holders || d.sparesSetUp() {
		c.Who, c.At, c.On, c.Nth = timed.Who, timed.At, "", 0
	}
	return c
}

// simpleKill restarts a client while its old session lives, so that it meets its own nodes.
func simpleKill(d *Draft, c fault.Clause) (fault.Clause, bool) {
	c.Kind, c.For = fault.Kill, d.drawer().span("for", d.Menu.Session/20, d.Menu.Session/4)
	return c, clientKills.appliesTo(d.System)
}

// simpleLostReply aims at a class that is written after the set-up. Without one it aims at the last write of the set-up, by
// which a program usually joins or begins to wait.
func simpleLostReply(d *Draft, timed fault.Clause) (fault.Clause, bool) {
	c := d.drawer().caveat(fault.Reset, fault.OnReplying, 1)
	c.At = timed.At
	if later := d.writtenAfter(timed.At); len(later) > 0 {
		c.Request = later[d.Turn/defaults.SeedsPerRoot%uint64(len(later))]
	} else if all := d.writtenAfter(0); len(all) > 0 && !d.sparesSetUp() {
		c.At, c.Request = 0, all[len(all)-1]
	}
	return c, d.maySendRequests()
}

// writtenAfter returns the selectors of the classes that had a write after a time, in the observing run.
func (s *System) writtenAfter(at clock.Span) (selectors []string) {
	if s.Seen == nil {
		return nil
	}
	for i, c := range s.Seen.Classes {
		if c.LastWrite > at {
			selectors = append(selectors, allClasses.selector(i+1))
		}
	}
	return selectors
}
