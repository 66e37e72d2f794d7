package etcdraft

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/scenarios/register"
)

const (
	tick      = 30 * time.Millisecond
	elections = 10 // ticks until a follower stands up, at least
	beats     = 3  // ticks between two heartbeats
)

// Misuse is what the documentation of the library tells not to do.
type Misuse string

// The misuses; the zero value is none.
const (
	SendsBeforeSaving Misuse = "sends before saving"
	IgnoresFailedSave Misuse = "ignores a failed save"
)

// Config is what a server gets from the world.
type Config struct {
	ID      uint64   // from 1
	Servers []string // their hosts; that of server i is at i-1
	Net     net.Network
	Disk    disk.Disk
	Alarm   clock.Alarm
	Halt    func(why string)  // ends the process
	Leads   func(term uint64) // is told when this server becomes leader
	Misuse  Misuse
}

// Server is one of n servers.
type Server struct {
	Config
	node  *raft.RawNode
	store *store
	peers *peers
	now   clock.Instant
	due   clock.Instant // the next tick

	ready   *raft.Ready // what is being saved; nil: nothing
	applied uint64
	value   int64
	term    uint64 // in which it last became leader
	last    uint64 // request that it was asked
	asked   map[uint64]net.Conn
	reads   []raft.ReadState    // that wait until enough is applied
	in      map[net.Conn][]byte // of clients: what is no message yet
}

// Boot starts a server from what its disk holds.
func Boot(cfg Config, now clock.Now) (*Server, error) {
	store, err := open(cfg.Disk, len(cfg.Servers))
	if err != nil {
		return nil, fmt.Errorf("etcdraft: server %d: %w", cfg.ID, err)
	}
	s := &Server{Config: cfg, store: store, peers: newPeers(cfg), asked: map[uint64]net.Conn{}, in: map[net.Conn][]byte{}, last: uint64(now.Mono)}
	s.enter(now)
	s.node, err = raft.NewRawNode(&raft.Config{
		ID: cfg.ID, ElectionTick: elections, HeartbeatTick: beats, Storage: store, MaxSizePerMsg: math.MaxUint64, MaxInflightMsgs: 256,
		CheckQuorum: true, PreVote: true, DisableProposalForwarding: true, Logger: silent{},
	})
	if err != nil {
		return nil, err
	}
	cfg.Net.Listen(register.Port)
	cfg.Net.Listen(peerPort)
	s.due = s.now
	s.Wake(now)
	return s, nil
}

// Wake does what is due.
func (s *Server) Wake(now clock.Now) {
	defer s.survive()
	s.enter(now)
	if s.now >= s.due {
		s.due = s.now.Add(tick)
		s.peers.redial(s.now)
		s.node.Tick()
	}
	s.proceed()
	s.Alarm.Set(s.due)
}

// proceed takes the next things that the library wants to be done: what is to be saved is, and then the rest follows (saved).
func (s *Server) proceed() {
	for s.ready == nil && s.node.HasReady() {
		rd := s.node.Ready()
		s.ready = &rd
		if s.Misuse == SendsBeforeSaving {
			// (1) a majority says that it has an entry, and a client is told so; (2) these servers lose power, and with it the entry;
			// (3) the next leader does not know it.
			s.peers.send(rd.Messages)
		}
		if len(rd.Entries) == 0 && raft.IsEmptyHardState(rd.HardState) {
			s.saved()
			continue
		}
		s.store.add(rd.HardState, rd.Entries)
		s.Disk.Submit(0, disk.Replace(file, s.store.encode()))
	}
}

// DiskDone takes in that the oldest save is on disk.
func (s *Server) DiskDone(now clock.Now, d disk.Done) {
	defer s.survive()
	s.enter(now)
	if d.Err != nil && s.Misuse != IgnoresFailedSave { // else it goes on, and says that it has what it may lose
		s.Halt(d.Err.Error())
		return
	}
	s.saved()
	s.proceed()
}

// saved does what had to wait for the disk.
func (s *Server) saved() {
	rd := *s.ready
	if s.ready = nil; s.Misuse != SendsBeforeSaving {
		s.peers.send(rd.Messages)
	}
	for _, e := range rd.CommittedEntries {
		s.apply(e)
	}
	s.reads = append(s.reads, rd.ReadStates...)
	s.node.Advance(rd)
	s.answerReads()
	if st := s.node.BasicStatus(); st.RaftState == raft.StateLeader && st.GetTerm() != s.term {
		s.term = st.GetTerm()
		s.Leads(s.term)
	}
}

func (s *Server) apply(e *pb.Entry) {
	s.applied = e.GetIndex()
	if len(e.Data) == 0 {
		return // a new leader's first
	}
	id := binary.BigEndian.Uint64(e.Data)
	s.value = int64(binary.BigEndian.Uint64(e.Data[8:]))
	s.answer(id)
}

// answerReads answers those up to which everything is applied.
func (s *Server) answerReads() {
	for len(s.reads) > 0 && s.reads[0].Index <= s.applied {
		s.answer(binary.BigEndian.Uint64(s.reads[0].RequestCtx))
		s.reads = s.reads[1:]
	}
}

// answer tells a client of this server that its request is done.
func (s *Server) answer(id uint64) {
	if c, mine := s.asked[id]; mine {
		m := register.Message{Kind: register.Done}
		m.Value = s.value
		s.Net.Send(c, m.Encode())
		delete(s.asked, id)
	}
}

// ask hands a client's request to the library, if this server leads.
func (s *Server) ask(c net.Conn, m register.Message) {
	s.last++
	id := binary.BigEndian.AppendUint64(nil, s.last<<8|s.ID) // no server uses one twice: it begins with the time of its boot
	err := errors.New("does not lead")
	switch leads := s.node.BasicStatus().RaftState == raft.StateLeader; {
	case leads && m.Kind == register.Get:
		s.node.ReadIndex(id)
		err = nil
	case leads:
		err = s.node.Propose(binary.BigEndian.AppendUint64(id, uint64(m.Value)))
	}
	if err != nil {
		s.Net.Send(c, register.Message{Kind: register.NotPrimary}.Encode())
		return
	}
	s.asked[s.last<<8|s.ID] = c
}

// NetEvent takes in what happened on the network.
func (s *Server) NetEvent(now clock.Now, ev net.Event) {
	defer s.survive()
	s.enter(now)
	switch {
	case s.peers.owns(ev):
		for _, m := range s.peers.netEvent(ev) {
			s.node.Step(m) // an error says that it is about nothing any more
		}
	case ev.Kind == net.Received:
		b := append(s.in[ev.Conn], ev.Data...)
		for m, ok := register.Take(&b); ok; m, ok = register.Take(&b) {
			s.ask(ev.Conn, m)
		}
		s.in[ev.Conn] = b
	case ev.Kind == net.Closed:
		delete(s.in, ev.Conn)
	}
	s.proceed()
}
