package hashicorpraft

import (
	"errors"
	"io"
	"net"
	"net/rpc"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/zoobreak/zoobreak/zootest"
)

const (
	raftPort   = ":7000"
	clientPort = ":7001"
	patience   = 500 * time.Millisecond
)

// server is one server.
type server struct {
	p       *zootest.Process
	members []string // hosts
	open    func(hclog.Logger) (stores, error)
	local   bool // the mistake: it answers reads from its own copy, whoever leads

	raft     *raft.Raft
	register *register
	caughtUp atomic.Uint64 // the term in which this leader has all that others answered before
}

// streams is what the library wants of a network.
type streams struct {
	net.Listener
	p *zootest.Process
}

// Dial implements raft.StreamLayer.
func (s streams) Dial(to raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	return s.p.Dial("tcp", string(to), timeout)
}

// live runs the server until done is closed. It can be called again.
func (s *server) live(done <-chan struct{}) error {
	l, err := s.p.Listen("tcp", raftPort)
	if err != nil {
		return err
	}
	logger := hclog.New(&hclog.LoggerOptions{Output: s.p.Output(), Level: hclog.Warn, DisableTime: true})
	transport := raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{Stream: streams{l, s.p}, MaxPool: 3, Timeout: patience, Logger: logger})
	defer transport.Close()
	st, err := s.open(logger)
	if err != nil {
		return err
	}
	defer st.close()
	c := raft.DefaultConfig()
	c.LocalID, c.Logger = raft.ServerID(s.p.Host()), logger
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = 300*time.Millisecond, 300*time.Millisecond, 200*time.Millisecond
	c.SnapshotInterval, c.SnapshotThreshold, c.TrailingLogs = time.Second, 16, 8 // so that snapshots are made, and sent
	var all raft.Configuration
	for _, host := range s.members {
		all.Servers = append(all.Servers, raft.Server{ID: raft.ServerID(host), Address: raft.ServerAddress(host + raftPort)})
	}
	if err := raft.BootstrapCluster(c, st.log, st.log, st.snapshots, transport, all); err != nil && !errors.Is(err, raft.ErrCantBootstrap) {
		return err
	}
	leads := make(chan bool)
	c.NotifyCh = leads
	s.register = &register{}
	s.caughtUp.Store(0)
	if s.raft, err = raft.NewRaft(c, s.register, st.log, st.log, st.snapshots, transport); err != nil {
		return err
	}
	stopped := make(chan struct{})
	defer close(stopped)
	go s.announce(s.raft, leads, stopped)
	defer func() { s.raft.Shutdown().Error() }()
	return s.serve(done)
}

// announce passes changes of leadership on to the simulator, so that faults can aim at the leader.
func (s *server) announce(r *raft.Raft, leads <-chan bool, stopped <-chan struct{}) {
	for {
		select {
		case leader := <-leads:
			if leader {
				s.p.Leads(r.CurrentTerm())
			} else {
				s.p.Follows()
			}
		case <-stopped:
			return
		}
	}
}

// serve answers clients.
func (s *server) serve(done <-chan struct{}) error {
	l, err := s.p.Listen("tcp", clientPort)
	if err != nil {
		return err
	}
	defer l.Close()
	r := rpc.NewServer()
	if err := r.RegisterName("Register", &Register{s}); err != nil {
		return err
	}
	go r.Accept(l)
	<-done
	return nil
}

// Register is what clients call.
type Register struct{ s *server }

// Write sets the register.
func (r *Register) Write(value string, _ *string) error {
	return r.s.raft.Apply([]byte(value), patience).Error()
}

// Read returns its value: this server must lead, and still do so when a majority is asked, and it must know all that leaders before it have answered.
func (r *Register) Read(_ string, value *string) error {
	if r.s.local {
		*value = r.s.register.get()
		return nil
	}
	term := r.s.raft.CurrentTerm()
	if err := r.s.catchUp(term); err != nil {
		return err
	}
	if err := r.s.raft.VerifyLeader().Error(); err != nil {
		return err
	}
	if r.s.raft.CurrentTerm() != term {
		return raft.ErrLeadershipLost
	}
	*value = r.s.register.get()
	return nil
}

func (s *server) catchUp(term uint64) error {
	if s.caughtUp.Load() == term {
		return nil
	}
	if err := s.raft.Barrier(patience).Error(); err != nil {
		return err
	}
	s.caughtUp.Store(term)
	return nil
}

// register is the state machine.
type register struct {
	mu    sync.Mutex
	value string
}

func (r *register) get() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.value
}

func (r *register) set(value string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.value = value
}

// Apply implements raft.FSM.
func (r *register) Apply(l *raft.Log) any {
	r.set(string(l.Data))
	return nil
}

// Snapshot implements raft.FSM.
func (r *register) Snapshot() (raft.FSMSnapshot, error) { return snapshot(r.get()), nil }

// Restore implements raft.FSM.
func (r *register) Restore(in io.ReadCloser) error {
	defer in.Close()
	b, err := io.ReadAll(in)
	r.set(string(b))
	return err
}

type snapshot string

// Persist implements raft.FSMSnapshot.
func (s snapshot) Persist(to raft.SnapshotSink) error {
	if _, err := io.WriteString(to, string(s)); err != nil {
		to.Cancel()
		return err
	}
	return to.Close()
}

// Release implements raft.FSMSnapshot.
func (snapshot) Release() {}
