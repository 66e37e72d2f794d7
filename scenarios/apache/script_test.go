package apache

import (
	"fmt"
	"hash/adler32"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/sim/host/machine/fs"
	"github.com/zoobreak/zoobreak/sim/host/machine/socket"
	"github.com/zoobreak/zoobreak/wire"
)

// script plays servers to an Observer.
type script struct {
	*Observer
	log *history.Log
}

func newScript() *script { return scriptOf(Settings{Hosts: []string{"a", "b", "c"}}) }

func scriptOf(settings Settings) *script {
	s := &script{log: &history.Log{}}
	s.Observer = NewObserver(settings, func(server int, f history.Fact) {
		f.Server = server
		s.log.Fact(f)
	})
	for server := 1; server <= len(settings.Hosts); server++ {
		s.Install(server, fs.New(fs.Config{}))
		s.log.Fact(history.Fact{Kind: history.Started, Server: server, Client: -server})
	}
	return s
}

var zxid = wire.MakeZxid

func pathOf(z wire.Zxid) wire.Path { return wire.Path("/" + z.String()) }

// create returns the transaction that makes the node pathOf(z).
func create(z wire.Zxid) []byte {
	var e wire.Encoder
	e.Int64(7)
	e.Int32(int32(z.Counter()))
	e.Int64(int64(z))
	e.Int64(0)
	e.Int32(int32(wire.OpCreate))
	e.String(string(pathOf(z)))
	e.Bytes([]byte("data"))
	e.ACLs(wire.WorldACL(wire.PermAll))
	e.Bool(false)
	e.Int32(1)
	return e.Buf
}

func encode(kind int32, z wire.Zxid, data []byte) []byte {
	var e wire.Encoder
	e.Int32(kind)
	e.Int64(int64(z))
	e.Bytes(data)
	e.Int32(-1)
	return e.Buf
}

// link is the connection between a leader and a follower. It delivers one byte at a time.
type link struct{ socket.Tap }

func (s *script) link(leader, follower int) link {
	l := link{s.Tap(leader, quorumPort)}
	l.Got(0, encode(typeFollowerInfo, 0, []byte{0, 0, 0, 0, 0, 0, 0, byte(follower)}))
	return l
}

func (l link) raw(b []byte) link {
	for i := range b {
		l.Sent(0, b[i:i+1])
	}
	return l
}

func (l link) send(kind int32, z wire.Zxid) link { return l.raw(encode(kind, z, nil)) }
func (l link) propose(z wire.Zxid) link          { return l.raw(encode(typeProposal, z, create(z))) }
func (l link) commit(z wire.Zxid) link           { return l.propose(z).send(typeCommit, z) }
func (l link) newLeader(e wire.Epoch) link       { return l.send(typeNewLeader, zxid(e, 0)) }

func (l link) ack(z wire.Zxid) link {
	l.Got(0, encode(typeAck, z, nil))
	return l
}

func (l link) established(e wire.Epoch) link {
	return l.newLeader(e).ack(zxid(e, 0)).send(typeUpToDate, 0)
}

// store gives a server its currentEpoch and a log.
func (s *script) store(server int, e wire.Epoch, logged ...wire.Zxid) {
	log := wire.Encoder{Buf: []byte("ZKLG\x00\x00\x00\x02\x00\x00\x00\x00\x00\x00\x00\x00")}
	for _, z := range logged {
		log.Int64(int64(adler32.Checksum(create(z))))
		log.Bytes(create(z))
		log.Byte('B')
	}
	s.servers[server-1].disk.WriteFile("version-2/log.100000001", log.Buf, 0o644)
	s.servers[server-1].disk.WriteFile("version-2/currentEpoch", fmt.Append(nil, uint32(e)), 0o644)
}

func (s *script) restart(server int) {
	s.Stopped(server)
	s.Line(server, "INFO QuorumPeer - LOOKING")
}

func (s *script) reply(name string, z wire.Zxid) {
	h := s.log.Call(0, history.Op{Client: 1, Kind: history.Wire, Name: name, Path: pathOf(z), Session: 7, Xid: 1})
	s.log.Return(h, 0, history.OK, func(op *history.Op) { op.Zxid = z })
}

func (s *script) prints(server int, lines ...string) {
	for _, line := range lines {
		s.log.Return(s.log.Call(0, history.Op{Client: -server, Kind: history.Note, Name: line}), 0, history.OK, nil)
		s.Line(server, line)
	}
}

// check returns the result of the checker with a name.
func (s *script) check(t *testing.T, name string) outcome.Check {
	for _, c := range Checkers(s.settings.Rules) {
		if c.Name() == name {
			return c.Check(s.log.Sorted())
		}
	}
	require.FailNow(t, "no such checker", name)
	return outcome.Check{}
}

func (s *script) signatures(t *testing.T, name string) (all []string) {
	for _, f := range s.check(t, name).Findings {
		all = append(all, f.Signature)
	}
	return all
}

func (s *script) applied() (all []wire.Zxid) {
	for _, f := range s.log.Facts {
		if f.Kind == history.Applied {
			all = append(all, f.Zxid)
		}
	}
	return all
}

// twoWrites returns an ensemble in which server 3 has committed two transactions with server 1.
func twoWrites() (*script, link) {
	s := newScript()
	return s, s.link(3, 1).send(typeDiff, 0).established(1).commit(zxid(1, 1)).commit(zxid(1, 2))
}
