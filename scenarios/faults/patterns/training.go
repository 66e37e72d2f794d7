package patterns

import (
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// DrawTraining draws for the plan on which the class archives of Java programs are trained. That plan runs without these
// faults, but they decide its duration and its start-up, and so the timing of every stored plan. Its patterns and their keys
// are therefore frozen here, apart from the table and the schedule. A new pattern does not belong here.
func (s *System) DrawTraining(seed uint64, fromFile bool) Drawn {
	t := training{s.newDraft(seed)}
	key, story := t.planKey, t.planKey.Of("story")
	t.draw(key, 1, basic, tailored, custom, clientPauses, clientKills, clientClocks)
	if !story.Of("moves").Chance(1, 2) {
		t.draw(key, 1, moves)
	}
	if !story.Of("data loss").Chance(1, 2) {
		t.draw(key, 1, dataLoss)
	}
	t.draw(key.Of("opt-in").Of("clocks"), 3, serverClocks)
	t.draw(key.Of("opt-in").Of("disk errors"), 3, diskErrors)
	t.draw(key.Of("opt-in").Of("disk damage"), 3, diskDamage)
	t.drawDefaults(key.Of("production"))
	t.drawRecoveries(key, fromFile)
	t.pattern, t.Key = actions, key.Of("system").Of("actions")
	t.addActions(func(a Action) bool { return s.Menu.Max > 0 && t.Key.Of(a.Name).Chance(2, uint64(len(s.Actions))+2) })
	t.draw(key.Of("system").Of("startup"), 3, startupCrashes)

	// A list of kinds removes only faults at crash points, and an outage of a spared host does not lengthen the plan.
	t.Remove(func(c fault.Clause) bool { return s.Gate.Listed && c.AtCrashPoint() && !s.has(c.Kind) })
	for i, c := range t.Faults {
		if moved, _ := s.Gate.spare(seed, c); moved != c || !longOutage.drew(c) {
			t.Faults[i].Pattern = ""
		}
	}
	return t.Drawn
}

type training struct{ *Draft }

// draw lets those of the patterns draw that apply, for one key in so many.
func (t training) draw(key rng.Key, oneIn uint64, patterns ...*Pattern) {
	for _, p := range patterns {
		if p.appliesTo(t.System) && key.Chance(1, oneIn) {
			t.pattern, t.Key = p, key
			p.Draw(t.Draft)
		}
	}
}

func (t training) drawDefaults(key rng.Key) {
	t.draw(key.Of("holder"), 2, deposedHolder)
	t.draw(key.Of("expiry"), 3, lostSession)
	t.draw(key.Of("reconnect"), 4, brokenReconnect)
	t.draw(key.Of("calls"), 2, brokenCalls)
	t.draw(key.Of("reconnect"), 3, brokenRetry)
	t.draw(key.Of("backlog"), 4, brokenBacklog)
	t.draw(key.Of("rolling restart"), 8, ensembleRestart, rollingRestart)
	t.draw(key.Of("dns"), 6, ensembleLookups)
	t.draw(key.Of("dns"), 8, failedLookups)
	t.draw(key.Of("failing disk"), 2, failingDisk)
	t.draw(key.Of("long outage"), 5, longOutage)
}

func (t training) drawRecoveries(key rng.Key, fromFile bool) {
	episodes, outages := key.Of("episodes").Below(3), key.Of("system").Of("outages")
	trial := training{&Draft{System: t.System}}
	trial.draw(key.Of("recoveries"), 1, storm)
	stormy := episodes == 0 && len(trial.Faults) > 0
	if fromFile && !stormy {
		t.draw(outages.Of("deposed leader"), 2, deposedLeader)
	}
	if fromFile {
		t.Turn = outages.Of("blackout").Of("first").Below(2)
		t.draw(outages.Of("blackout"), 3, blackout)
	}
	if episodes == 1 {
		t.draw(key.Of("recoveries"), 1, oneEpisode)
	}
	if stormy {
		t.Remove(basic.drew)
		t.draw(key.Of("recoveries"), 1, storm)
	} else {
		t.draw(key.Of("between files"), 3, crashBetweenFiles)
	}
	t.draw(key.Of("lost replies"), 1, replyBeforeCrash)
	t.draw(key.Of("joined"), 1, duringOutage)
	t.draw(key.Of("partners").Of("clocks"), 3, clockBehind)
	t.draw(key.Of("partners").Of("disk errors"), 3, errorThenCrash)
}
