package invariants

import (
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// The steps by which an epoch comes into force, in their order.

// chosen judges that a leader chooses its epoch when a quorum has said which ones it has accepted:
// only then is it sure to be later than every epoch that has been led (Zab, phase 1).
func (m *Monitor) chosen(f *history.Fact) {
	heard, _ := f.Members()
	if len(heard) == 0 {
		return // it accepts the epoch of another
	}
	m.check.Examined++
	if !m.enough(func(id int) bool { return slices.Contains(heard, id) }) {
		m.broken(epochQuorum, "chosen too early", []*history.Fact{f}, "server %d chose epoch %d at %s, %s, which is not a quorum", f.Server, f.Epoch, f.At, f.Note)
	}
}

// promised judges an epoch that is durable now.
func (m *Monitor) promised(f *history.Fact, last *wire.Epoch, what string) {
	m.check.Examined++
	if f.Epoch < *last {
		m.broken(epochPromise, "taken back", []*history.Fact{f}, "server %d %s epoch %d at %s, after it had %s epoch %d", f.Server, what, f.Epoch, f.At, what, *last)
	}
	*last = f.Epoch
}

// acceptedOnce judges that a server is with one leader of an epoch only: each could have a quorum.
func (m *Monitor) acceptedOnce(s *server, f *history.Fact) {
	if f.Epoch == s.promised && f.Via != s.follows {
		m.broken(epochAccepted, "of two leaders", []*history.Fact{f}, "server %d accepted epoch %d from server %d at %s, but had already accepted it from server %d", f.Server, f.Epoch, f.Via, f.At, s.follows)
	}
	s.follows = f.Via
}

// adopted judges that whoever takes over the history of an epoch does so behind a quorum's
// promise to follow nobody older: without it those who promised nothing go on with another.
func (m *Monitor) adopted(f *history.Fact) {
	promised := func(id int) bool {
		s := m.servers[id]
		return s != nil && (s.doubted || s.pledged >= f.Epoch)
	}
	if !m.enough(promised) {
		m.broken(epochQuorum, "no quorum", []*history.Fact{f}, "server %d adopted the history of epoch %d at %s, before a quorum had accepted the epoch", f.Server, f.Epoch, f.At)
	}
}

// upToDate judges that a learner serves an epoch only when a quorum has its history: until then an
// election may still go to a server that lacks the end of it.
func (m *Monitor) upToDate(f *history.Fact) {
	m.check.Examined++
	entered := func(id int) bool {
		s := m.servers[id]
		return s != nil && (s.doubted || s.entered >= f.Epoch)
	}
	if !m.enough(entered) {
		m.broken(epochQuorum, "served too early", []*history.Fact{f}, "server %d began to serve epoch %d at %s, before a quorum had adopted its history", f.Server, f.Epoch, f.At)
	}
}

// remembers judges that a server which starts knows what it has promised. One that cannot read
// that must not start: only an operator can know that the others make up for it (ZOOKEEPER-261).
func (m *Monitor) remembers(s *server, f *history.Fact) {
	if f.Cause != history.Recovered {
		return
	}
	m.check.Examined++
	if f.Epoch < s.written {
		m.broken(epochPromise, "forgotten", []*history.Fact{f}, "server %d restarted at %s with accepted epoch %d, but had persisted epoch %d on the same disk", f.Server, f.At, f.Epoch, s.written)
	}
}
