package coverage

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// Phase is the state of the ensemble in a word or two: few enough for a person to see which of them no fault has met.
type Phase string

// The phases. Where several apply, the first counts.
const (
	Electing      Phase = "no leader"
	Establishing  Phase = "new epoch" // a leader is elected, and may not propose yet
	Reconfiguring Phase = "reconfiguring"
	Syncing       Phase = "learner syncs"
	Degraded      Phase = "server missing" // one is down, or looks for the leader
	Writing       Phase = "write in flight"
	Quiet         Phase = "quiet"
)

// Phases lists them.
func Phases() []Phase {
	return []Phase{Electing, Establishing, Reconfiguring, Syncing, Degraded, Writing, Quiet}
}

// Strike is a fault that began, and what the ensemble was doing then.
type Strike struct {
	Kind  string `json:"kind"`
	Phase Phase  `json:"phase"`
}

// Strikes returns those of a run, in order. A service whose servers tell of no roles has no phases.
func Strikes(log *history.Log) (all []Strike) {
	if !slices.ContainsFunc(log.Facts, func(f history.Fact) bool { return f.Kind == history.Role }) {
		return nil
	}
	log.Upgrade()
	var o observer
	seen := 0
	for i := range log.Facts {
		if log.Facts[i].Kind != history.FaultOn {
			continue
		}
		for first := onset(log.Facts, i); seen < first; seen++ {
			o.follow(&log.Facts[seen])
		}
		all = append(all, Strike{log.Facts[i].Fault.Kind, o.phase()})
	}
	return all
}

// onset returns where the facts of a fault begin: whom it stops is recorded before the fault itself is.
func onset(facts []history.Fact, i int) int {
	effects := []history.FactKind{history.Stopped, history.ClientStopped, history.Damaged}
	for i > 0 && facts[i-1].At == facts[i].At && slices.Contains(effects, facts[i-1].Kind) {
		i--
	}
	return i
}

// follow takes in a fact, if it is a server's.
func (o *observer) follow(f *history.Fact) {
	if f.Server != 0 {
		o.see(o.server(f.Server), f)
	}
}

func (o *observer) phase() Phase {
	some := func(is func(server) bool) bool { return slices.ContainsFunc(o.servers, is) }
	switch {
	case !some(func(s server) bool { return s.role == leading }):
		return Electing
	case !some(func(s server) bool { return s.role == leading && s.serves }):
		return Establishing
	case o.changing:
		return Reconfiguring
	case some(func(s server) bool { return s.role == following && !s.serves }):
		return Syncing
	case some(func(s server) bool { return !s.serves }):
		return Degraded
	case some(func(s server) bool { return s.applied < max(s.logged, o.committed) }):
		return Writing
	}
	return Quiet
}
