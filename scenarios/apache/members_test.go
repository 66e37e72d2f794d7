package apache

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/wire"
)

// withSpare returns an ensemble in which server 3 leads servers 1 and 2, and server 4 may join.
func withSpare() (*script, link) {
	s := scriptOf(Settings{Hosts: []string{"a", "b", "c", "d"}, Spares: 1, Reconfig: true})
	return s, s.leads(3, 1, 1, 0, s.config(zxid(1, 0), 1, 2, 3))
}

func (s *script) config(version wire.Zxid, voters ...int) []byte {
	var text string
	for _, id := range voters {
		text += s.settings.memberLine(id, quorum.Participant) + "\n"
	}
	return []byte(text + "version=" + version.String()[len("0x"):])
}

func (s *script) leads(leader, follower int, e wire.Epoch, history wire.Zxid, config []byte) link {
	return s.link(leader, follower).send(typeDiff, history).raw(encode(typeNewLeader, zxid(e, 0), config)).ack(zxid(e, 0)).send(typeUpToDate, 0)
}

func (l link) proposeConfig(z wire.Zxid, config []byte) link {
	var e wire.Encoder
	e.Int64(7)
	e.Int32(1)
	e.Int64(int64(z))
	e.Int64(0)
	e.Int32(int32(wire.OpReconfig))
	e.String("/zookeeper/config")
	e.Bytes(config)
	e.Int32(-1)
	return l.raw(encode(typeProposal, z, e.Buf))
}

func TestEachKindOfCommitExtendsTheOrder(t *testing.T) {
	for _, kind := range []int32{typeCommit, typeCommitConfig, typeInform, typeInformConfig} {
		s, l := withSpare()
		l.proposeConfig(zxid(1, 1), s.config(zxid(1, 1), 1, 3, 4))
		require.Equal(t, "1 2 3", s.members.Who())
		s.link(3, 4).send(typeDiff, 0).established(1).send(kind, zxid(1, 1))
		require.Equal(t, []wire.Zxid{zxid(1, 1)}, s.applied())
		require.Equal(t, "1 3 4", s.members.Who())
	}
}

func TestVotersMustNotRevert(t *testing.T) {
	for name, c := range map[string]struct {
		version wire.Zxid
		voters  []int
		lost    bool
	}{
		"kept":                        {zxid(1, 1), []int{1, 3, 4}, false},
		"a later one, never logged":   {zxid(1, 2), []int{1, 2}, false},
		"the one before":              {zxid(1, 0), []int{1, 2, 3}, true},
		"the first, in a later epoch": {zxid(2, 0), []int{1, 2, 3}, true},
	} {
		s, l := withSpare()
		l.proposeConfig(zxid(1, 1), s.config(zxid(1, 1), 1, 3, 4)).send(typeCommitConfig, zxid(1, 1))
		s.leads(1, 2, 2, zxid(1, 1), s.config(c.version, c.voters...))
		if c.lost {
			require.Equal(t, []string{"acked-write-durable: reconfiguration lost"}, s.signatures(t, "durability"), name)
		} else {
			require.Empty(t, s.signatures(t, "durability"), name)
		}
	}
}

func TestAMemberShowsTheVotersInForce(t *testing.T) {
	s, l := withSpare()
	l.proposeConfig(zxid(1, 1), s.config(zxid(1, 1), 1, 3, 4)).send(typeCommitConfig, zxid(1, 1))
	shows := func(server int, at wire.Zxid, config []byte) []string {
		s.compareMembers(server, &walk{zxid: at, nodes: nodes{"/zookeeper/config": node{data: string(config)}}})
		return s.signatures(t, "agreement")
	}
	old := s.config(zxid(1, 0), 1, 2, 3)
	require.Empty(t, shows(1, zxid(1, 1), s.config(zxid(1, 1), 1, 3, 4)))
	require.Empty(t, shows(1, zxid(1, 0), old), "it has not applied the change yet")
	require.Empty(t, shows(2, zxid(1, 1), old), "it is no member")
	require.Equal(t, []string{"prefix-agreement: wrong configuration"}, shows(1, zxid(1, 1), old))
}

func TestAnEpochHasOneLeader(t *testing.T) {
	s, l := withSpare()
	proposed := s.config(zxid(1, 1), 3, 4)
	l.proposeConfig(zxid(1, 1), proposed)
	s.leads(3, 4, 1, 0, proposed)
	s.leads(2, 1, 2, 0, s.config(zxid(1, 0), 1, 2, 3))
	require.Empty(t, s.signatures(t, "agreement"))
	s.leads(4, 3, 2, zxid(1, 1), proposed)
	require.Equal(t, []string{"prefix-agreement: two leaders of one epoch (uncommitted configuration)"}, s.signatures(t, "agreement"))
	require.Equal(t, outcome.Unknown, s.check(t, "durability").Verdict)
}

func TestOnlyMembersMustServeAndAcknowledgeInOrder(t *testing.T) {
	s, l := withSpare()
	s.prints(1, "INFO Learner - Learner received UPTODATE message")
	s.prints(2, "INFO Learner - Learner received UPTODATE message")
	require.True(t, s.AllServe())
	s.link(3, 4).send(typeDiff, 0).newLeader(2).ack(zxid(1, 1))
	require.Empty(t, s.signatures(t, LogChecker))

	l.proposeConfig(zxid(1, 1), s.config(zxid(1, 1), 1, 3, 4)).send(typeCommitConfig, zxid(1, 1))
	require.False(t, s.AllServe())
	s.link(3, 4).send(typeDiff, 0).newLeader(2).ack(zxid(1, 1))
	require.Len(t, s.signatures(t, LogChecker), 1)
}

func TestAServerIsAddedToItsOwnConfigurationUnlessItHasBeenProposed(t *testing.T) {
	const file = "zoo.cfg.dynamic.100000000"
	for _, proposed := range []bool{false, true} {
		s, _ := withSpare()
		d := s.servers[3].disk
		d.WriteFile("zoo.cfg", []byte("dynamicConfigFile=/simdisk/"+file+"\n"), 0o644)
		d.WriteFile(file, s.config(0, 1, 2, 3), 0o644)
		afterRestart := func() string {
			s.Stopped(4)
			s.Started(4)
			text, _ := d.ReadFile(file)
			return parseMembers(text).Who()
		}
		if proposed {
			d.WriteFile(nextConfig, s.config(zxid(1, 1), 1, 2, 3, 4), 0o644)
			require.Equal(t, "1 2 3", afterRestart())
		}
		require.Equal(t, "1 2 3, observing 4", afterRestart())
		require.Equal(t, "1 2 3, observing 4", afterRestart())
	}
}

func TestClosingALocalSessionIsNoWrite(t *testing.T) {
	s, _ := twoWrites()
	s.reply(wire.OpCloseSession.String(), zxid(1, 0))
	require.Empty(t, s.signatures(t, "durability"))
	s.log.Fact(history.Fact{Kind: history.SessionOpening, Server: 3, Session: 7})
	require.Equal(t, []string{"acked-write-durable: write lost"}, s.signatures(t, "durability"))
}

func TestAReadOnlyServerMayShowAProposalButMustNotWrite(t *testing.T) {
	proposed := func() (*script, *walk) {
		s, l := twoWrites()
		l.propose(zxid(1, 3))
		return s, &walk{zxid: zxid(1, 3), nodes: s.order.nodesAt(zxid(1, 3))}
	}
	s, w := proposed()
	var e wire.Encoder
	mark := e.Begin()
	(&wire.ConnectResponse{Session: 9, TimeoutMillis: 1, ReadOnly: true}).Encode(&e)
	e.End(mark)
	mark = e.Begin()
	e.Int32(1)
	e.Int64(int64(w.zxid))
	e.Int32(0)
	e.End(mark)
	s.Tap(1, ClientPort).Sent(0, e.Buf)
	require.Len(t, s.applied(), 2, "its reply is no sign of a commit")
	s.compareReadOnly(1, w, wire.NotReadOnly)
	require.Equal(t, outcome.Pass, s.check(t, "agreement").Verdict)
	s.compareReadOnly(1, w, wire.OK)
	require.Equal(t, []string{"prefix-agreement: read-only state"}, s.signatures(t, "agreement"))

	s, w = proposed()
	delete(w.nodes, pathOf(zxid(1, 2)))
	s.compareReadOnly(1, w, wire.NotReadOnly)
	require.Contains(t, s.check(t, "agreement").Findings[0].Message, "/0x100000002 is missing")
}
