package recovery

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Outage is a time in which nobody could write, because the service had lost its leader. It ends with the
// first commit of another one; one that falls before that prolongs it.
type Outage struct {
	Cause Cause `json:"cause"`
	// Leader and Commit are how long it took until there was the leader that committed, and until it did; 0 if
	// the run ended before.
	Leader clock.Span `json:"leader,omitempty"`
	Commit clock.Span `json:"commit,omitempty"`
	// Sessions were open when the leader was lost. Of these, Lost ran out of time before their clients had found
	// the next one. Those that ran out because their clients were dead, or cut off themselves, are in neither. Both
	// are 0 if that was not decided when all faults were over: programs may be stopped then, and their sessions end.
	Sessions int `json:"sessions,omitempty"`
	Lost     int `json:"lost,omitempty"`
}

// Of returns the outages of a run, in order. Clients have sessions of one timeout.
func Of(log *history.Log, timeout time.Duration) []Outage {
	o := &observer{timeout: timeout, sessions: newSessions(log)}
	for i := range log.Facts {
		o.see(&log.Facts[i])
	}
	return o.all
}

// observer follows who leads.
type observer struct {
	timeout  time.Duration
	faults   faults
	sessions *sessions
	leader   int           // 0: nobody, as far as is known
	well     clock.Instant // when the leader last committed, or began to lead
	all      []Outage
	out      bool          // the last of them is not over
	since    clock.Instant // when that began
}

func (o *observer) see(f *history.Fact) {
	o.faults.see(f)
	o.sessions.see(f)
	switch f.Kind {
	case history.Established:
		o.takesOver(f)
	case history.Healed, history.CoreHealed:
		if x := o.last(); x != nil && f.At < o.sessions.until {
			x.Sessions, x.Lost = 0, 0
		}
		o.sessions.stop()
	}
	if f.Server == 0 || f.Server != o.leader {
		return
	}
	switch f.Kind {
	case history.Committed:
		o.commits(f.At)
	case history.Stopped:
		o.lost(f.At, f.At, Crash)
	case history.Halted:
		o.lost(f.At, f.At, Disk)
	case history.SessionExpired:
		o.expires(f)
	case history.Role:
		if f.Role != history.Leading {
			o.goes(f.At)
		}
	}
}

func (o *observer) last() *Outage {
	if len(o.all) == 0 {
		return nil
	}
	return &o.all[len(o.all)-1]
}

// takesOver is how others show that a leader was lost which does not know it yet.
func (o *observer) takesOver(f *history.Fact) {
	if o.leader != 0 {
		o.goes(f.At)
	}
	if o.leader, o.well = f.Server, f.At; o.out {
		o.last().Leader = took(o.since, f.At)
		o.sessions.until = f.At.Add(o.timeout * 3 / 2) // a new leader gives them all their time, and rounds it up
	}
}

func (o *observer) commits(at clock.Instant) {
	if o.well = at; o.out {
		o.last().Commit, o.out = took(o.since, at), false
	}
}

// goes is the end of a leader that still runs: something has come between it and the others.
func (o *observer) goes(at clock.Instant) {
	cause, since := o.faults.behind(o.leader, o.well, at)
	o.lost(at, since, cause)
}

func (o *observer) lost(at, since clock.Instant, by Cause) {
	o.leader = 0
	if o.out { // the next one was lost as well, before it was of any use
		o.sessions.until = clock.Never
		x := o.last()
		if x.Leader = 0; x.Cause != by {
			x.Cause = Several
		}
		return
	}
	o.out, o.since = true, since
	o.all = append(o.all, Outage{Cause: by, Sessions: o.sessions.lookOn()})
}

// expires counts a session that ends because its client was silent.
func (o *observer) expires(f *history.Fact) {
	if !o.sessions.ranOut(f) {
		return
	}
	if client, dead := o.sessions.clientOf(f); dead || o.faults.hinder(client, o.since) {
		o.last().Sessions--
	} else {
		o.last().Lost++
	}
}

// took is the time between, as milliseconds that have begun.
func took(from, to clock.Instant) clock.Span {
	return clock.Span((to.Sub(from) + time.Millisecond - 1).Truncate(time.Millisecond))
}
