package coverage

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// State is one that a run has been in.
type State struct {
	ID uint64     `json:"id"`
	At clock.Span `json:"at"` // when it came there first
}

// server is what is told of one from far away.
type server struct {
	role              role
	serves            bool // an established leader, or a learner that is up to date
	promised, adopted wire.Epoch
	logged, applied   wire.Zxid
}

type role byte

const (
	down role = iota
	looking
	following
	leading
)

var roles = map[string]role{"looking": looking, "following": following, "observing": following, "leading": leading}

// observer follows the facts of one run.
type observer struct {
	servers   []server
	changing  bool // the members are about to
	committed wire.Zxid
	epoch     wire.Epoch // the greatest that anybody has promised
	longest   wire.Zxid  // the end of the longest log
	seen      map[uint64]bool
	states    []State
}

// Of returns the states that a run was in, in the order in which it came there, until all faults were
// over. A state is that of all servers, whichever is which, and what has just been done: the role of each, whether it serves,
// and how its epochs, its log and its tree relate to those of the others.
func Of(log *history.Log) []State {
	o := &observer{seen: map[uint64]bool{}}
	for i := range log.Facts {
		f := &log.Facts[i]
		if f.Kind == history.Healed {
			break
		}
		if f.Server == 0 {
			continue
		}
		if o.see(o.server(f.Server), f) {
			o.note(f)
		}
	}
	return o.states
}

func (o *observer) server(id int) *server {
	for len(o.servers) < id {
		o.servers = append(o.servers, server{})
	}
	return &o.servers[id-1]
}

// see takes in a fact, and reports whether it is one of those that states are made of.
func (o *observer) see(s *server, f *history.Fact) bool {
	switch f.Kind {
	case history.Started:
		*s = server{role: looking, promised: s.promised, adopted: s.adopted, logged: s.logged}
	case history.Stopped, history.Halted:
		s.role, s.serves = down, false
	case history.Role:
		f.Upgrade()
		s.role, s.serves = roles[string(f.Role)], false
	case history.Established, history.Synced:
		s.serves = true
	case history.Promised:
		s.promised = f.Epoch
		o.epoch = max(o.epoch, f.Epoch)
	case history.Adopted:
		s.adopted = f.Epoch
	case history.Logged:
		s.logged = f.Zxid
		o.longest = max(o.longest, f.Zxid)
	case history.Committed:
		o.committed = f.Zxid
	case history.Applied, history.Restored:
		s.applied = f.Zxid
	case history.Damaged, history.Replaced:
		*s = server{}
	case history.Reconfiguring, history.Configured:
		o.changing = f.Kind == history.Reconfiguring
	case history.SessionExpired:
	default:
		return false
	}
	return true
}

// note adds the state, if it is new to this run.
func (o *observer) note(f *history.Fact) {
	all := make([]byte, 0, 9)
	for i := range o.servers {
		all = append(all, o.shape(&o.servers[i]))
	}
	sorting.Values(all)
	key := rng.New(rng.HashBytes(all)).Of(string(f.Kind))
	if o.changing {
		key = key.Of("changing")
	}
	if id := key.Uint64() >> 12; !o.seen[id] { // exact in JSON, wherever it is read
		o.seen[id] = true
		o.states = append(o.states, State{id, clock.Span(f.At)})
	}
}

// shape is a server in seven bits.
func (o *observer) shape(s *server) byte {
	b := byte(s.role)
	for i, is := range []bool{s.serves, s.promised < o.epoch, s.adopted < s.promised, s.logged < o.longest, s.applied < s.logged && s.logged <= o.committed} {
		if is {
			b |= 4 << i
		}
	}
	return b
}
