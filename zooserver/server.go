package zooserver

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/disk/memdisk"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/server"
	"github.com/zoobreak/zoobreak/server/control"
	"github.com/zoobreak/zoobreak/wire"
)

// Server is one server of an ensemble.
type Server struct {
	e     *Ensemble
	id    int
	addr  atomic.Pointer[string] // where clients connect, also while it starts or stops
	files *memdisk.Files

	lock    sync.Mutex
	current *server.Server // nil: it is stopped
}

func newServer(e *Ensemble, id int) *Server {
	s := &Server{e: e, id: id, files: memdisk.New()}
	addr := "127.0.0.1:0"
	if e.cfg.inMemory {
		addr = place(id)
	}
	s.addr.Store(&addr)
	return s
}

func span(d time.Duration) clock.Span { return clock.Span(d) }

// begin starts the server, with what it kept.
func (s *Server) begin() error {
	s.lock.Lock()
	defer s.lock.Unlock()
	if s.current != nil {
		return fmt.Errorf("server %d is already running", s.id)
	}
	c := base()
	c.ID, c.Ensemble, c.Client = node.ID(s.id), s.e.members, s.Addr()
	c.Files, c.Sockets, c.Faults = s.files, s.e.sockets(), s.e.menu
	for _, change := range s.e.cfg.configure {
		change(&c)
	}
	runs, err := server.Start(c)
	if err != nil {
		return err
	}
	s.current = runs
	addr := runs.Addrs().Client
	if addr == "" {
		addr = runs.Addrs().SecureClient
	}
	s.addr.Store(&addr)
	return nil
}

func (s *Server) process() *server.Server {
	s.lock.Lock()
	defer s.lock.Unlock()
	return s.current
}

// running is a server that runs, or did a moment ago.
type running struct {
	*Server
	runs *server.Server
}

// follows waits until the server serves in an epoch or a later one.
func (s running) follows(ctx context.Context, epoch wire.Epoch) error {
	err := s.runs.Await(ctx, func(st node.Status) bool { return st.Serving && st.Epoch >= epoch })
	if errors.Is(err, server.ErrStopped) {
		return fmt.Errorf("server %d has ended: %w", s.id, errors.Join(err, s.runs.Err()))
	}
	if err != nil {
		return fmt.Errorf("server %d does not serve: %w", s.id, err)
	}
	return nil
}

// ID returns the number of the server, from 1.
func (s *Server) ID() int { return s.id }

// Addr returns where its clients connect; it stays the same when the server starts again.
func (s *Server) Addr() string { return *s.addr.Load() }

// Stop ends the server: its clients and the other servers see their connections end. What it
// had acknowledged is there when it starts again.
func (s *Server) Stop() error {
	s.lock.Lock()
	defer s.lock.Unlock()
	if s.current == nil {
		return nil
	}
	defer func() { s.current = nil }()
	return s.current.Stop()
}

// Start starts the server again. It returns when all that run serve, or at once if fewer than
// a majority run, of which none can.
func (s *Server) Start() error {
	if err := s.begin(); err != nil {
		return err
	}
	if len(s.e.processes()) <= len(s.e.servers)/2 {
		return nil
	}
	return s.e.Ready(context.Background())
}

// Restart is Stop and Start. Sessions live on, if their clients come back in time.
func (s *Server) Restart() error {
	if err := s.Stop(); err != nil {
		return err
	}
	return s.Start()
}

// Pause stops this server alone for a while. It returns when it stands still.
func (s *Server) Pause(d time.Duration) {
	if runs := s.process(); runs != nil {
		s.e.must(s.e.control.PauseOne(runs, d))
	}
}

// Tree returns what there is in the service as this server has it, which may be behind.
func (s *Server) Tree() Tree {
	runs := s.process()
	if runs == nil {
		s.e.must(fmt.Errorf("server %d is not running, so it has no tree", s.id))
	}
	t, err := control.TreeOf(runs)
	s.e.must(err)
	return t
}
