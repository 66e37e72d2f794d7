package checkers

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// makes and removes are transactions about an ephemeral node, as a server reports them: two facts each.
func (s *story) makes(server, client int, path string, zxid wire.Zxid) {
	s.applies(server, zxid)
	s.fact(history.NodeCreated, server, history.Fact{Session: sessionOf(client), Note: path, Zxid: zxid})
}

func (s *story) removes(server int, path string, zxid wire.Zxid) {
	s.applies(server, zxid)
	s.fact(history.NodeDeleted, server, history.Fact{Note: path, Zxid: zxid})
}

// Servers report late, and none of them everything; a node has one life, whoever tells of it.
func TestLivesOfAPath(t *testing.T) {
	life := func(client int, zxid, ended wire.Zxid, created, deleted uint64) *Ephemeral {
		return &Ephemeral{Path: "/l", Session: sessionOf(client), Zxid: zxid, Ended: ended, Created: created, Deleted: deleted, Leftover: ended == Unended}
	}
	for _, c := range []struct {
		name string
		log  func(s *story)
		want []*Ephemeral
	}{
		{"the end of a life is reported when the next has begun", func(s *story) {
			s.makes(1, 1, "/l", 1)
			s.restores(1, 2, 0)
			s.makes(1, 2, "/l", 3)
			s.removes(2, "/l", 2)
		}, []*Ephemeral{life(1, 1, 2, 2, 3), life(2, 3, Unended, 5, Endless)}},

		{"so is all of it, and then the next one ends", func(s *story) {
			s.restores(1, 2, 0)
			s.makes(1, 2, "/l", 3)
			s.makes(2, 1, "/l", 1)
			s.removes(2, "/l", 2)
			s.removes(1, "/l", 4)
		}, []*Ephemeral{life(1, 1, 2, 1, 1), life(2, 3, 4, 3, 9)}},

		{"what is only merged counts as far as a leader takes it over", func(s *story) {
			s.fact(history.MergedCreated, 1, history.Fact{Zxid: 1, Note: "/l", Session: sessionOf(1)})
			s.fact(history.MergedDeleted, 1, history.Fact{Zxid: 2, Note: "/l", Session: sessionOf(1)})
			s.fact(history.MergedCreated, 1, history.Fact{Zxid: 3, Note: "/l", Session: sessionOf(2)})
			s.fact(history.Established, 2, history.Fact{Zxid: 2, Epoch: 1})
		}, []*Ephemeral{life(1, 1, 2, 1, 2)}},

		{"a deletion is reported before the creation", func(s *story) {
			s.restores(1, 1, 0)
			s.removes(1, "/l", 2)
			s.makes(2, 1, "/l", 1)
		}, []*Ephemeral{life(1, 1, 2, 1, 3)}},

		{"who has taken over a later state shows that the node is gone", func(s *story) {
			s.makes(1, 1, "/l", 1)
			s.restores(2, 2, 0)
			s.removes(1, "/l", 2)
		}, []*Ephemeral{life(1, 1, 2, 2, 3)}},

		{"so does who applies what comes behind", func(s *story) {
			s.makes(1, 1, "/l", 1)
			s.applies(2, 3)
			s.removes(1, "/l", 2)
		}, []*Ephemeral{life(1, 1, 2, 2, 3)}},

		{"but not who has taken over an earlier one", func(s *story) {
			s.makes(1, 1, "/l", 1)
			s.restores(2, 1, 0)
			s.removes(2, "/l", 2)
		}, []*Ephemeral{life(1, 1, 2, 2, 5)}},

		{"nobody reports the end, but the path is used again", func(s *story) {
			s.makes(1, 1, "/l", 1)
			s.restores(1, 2, 0)
			s.makes(1, 2, "/l", 3)
		}, []*Ephemeral{life(1, 1, 3, 2, 5), life(2, 3, Unended, 5, Endless)}},
	} {
		t.Run(c.name, func(t *testing.T) {
			e, err := gather(&tell(c.log).Log)
			require.NoError(t, err)
			require.Equal(t, c.want, e.Ephemerals())
		})
	}
}

// service is an ensemble: what it did, one transaction after the other, and what its servers say of it.
type service struct {
	story
	txns  [][]history.Fact // what is said of each when it is applied; the first has zxid 1
	nodes []*Ephemeral
	at    [4]wire.Zxid // of each server
	shown wire.Zxid    // none was further
}

// Whatever the pace of the servers, and whichever of them take over states instead of applying what
// led there, the lives are those that the service gave; and nothing has happened later than where the
// first server was beyond it.
func TestLivesDoNotDependOnWhoReportsThem(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := &service{}
		for range rapid.IntRange(1, 12).Draw(t, "transactions") {
			s.transact(t)
		}
		for range rapid.IntRange(0, 40).Draw(t, "steps") {
			server := rapid.IntRange(1, 3).Draw(t, "server")
			if rapid.IntRange(0, 4).Draw(t, "restores") == 0 {
				s.restore(server, wire.Zxid(rapid.IntRange(0, len(s.txns)).Draw(t, "state")))
			} else {
				s.apply(server)
			}
		}
		s.restore(1, 0) // each change is reported by somebody in the end
		for range s.txns {
			s.apply(1)
		}
		e, err := gather(&s.Log)
		require.NoError(t, err)
		require.Equal(t, s.nodes, e.Ephemerals())
	})
}

// transact adds a transaction: a creation, a deletion, both in one, or the end of a session.
func (s *service) transact(t *rapid.T) {
	z := wire.Zxid(len(s.txns) + 1)
	path := rapid.SampledFrom([]string{"/a", "/b"}).Draw(t, "path")
	client := rapid.IntRange(1, 2).Draw(t, "client")
	there := func(n *Ephemeral) bool { return n.Ended == Unended && n.Path == path }
	var txn []history.Fact
	kind := rapid.SampledFrom([]string{"create", "delete", "replace", "close"}).Draw(t, "kind")
	if kind == "close" {
		txn = append(txn, history.Fact{Kind: history.SessionClosed, Session: sessionOf(client)})
		there = func(n *Ephemeral) bool { return n.Ended == Unended && n.Session == sessionOf(client) }
	}
	if kind != "create" {
		for _, n := range s.nodes {
			if there(n) {
				n.Ended, n.Leftover = z, kind == "close"
				txn = append(txn, history.Fact{Kind: history.NodeDeleted, Session: n.Session, Note: n.Path})
			}
		}
	}
	if (kind == "create" || kind == "replace") && !slices.ContainsFunc(s.nodes, there) {
		s.nodes = append(s.nodes, &Ephemeral{Path: path, Session: sessionOf(client), Zxid: z, Ended: Unended, Deleted: Endless, Leftover: true})
		txn = append(txn, history.Fact{Kind: history.NodeCreated, Session: sessionOf(client), Note: path})
	}
	s.txns = append(s.txns, txn)
}

// restore gives a server a state. It says only which.
func (s *service) restore(server int, z wire.Zxid) {
	s.restores(server, z, 0)
	s.at[server] = z
	for ; s.shown < z; s.shown++ {
		for _, f := range s.txns[s.shown] {
			s.shows(s.shown+1, f)
		}
	}
}

// apply lets a server do the next transaction, if there is one.
func (s *service) apply(server int) {
	z := s.at[server] + 1
	if int(z) > len(s.txns) {
		return
	}
	s.at[server] = z
	s.applies(server, z)
	for _, f := range s.txns[z-1] {
		f.Zxid = z
		s.fact(f.Kind, server, f)
		if z > s.shown {
			s.shows(z, f)
		}
	}
	s.shown = max(s.shown, z)
}

// shows notes that a change can be seen from the latest fact on.
func (s *service) shows(z wire.Zxid, f history.Fact) {
	now := s.Facts[len(s.Facts)-1].Seq
	for _, n := range s.nodes {
		switch {
		case n.Path != f.Note:
		case f.Kind == history.NodeCreated && n.Zxid == z:
			n.Created = now
		case f.Kind == history.NodeDeleted && n.Ended == z:
			n.Deleted = now
		}
	}
}
