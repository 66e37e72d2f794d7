package simserver

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node"
	"github.com/zoobreak/zoobreak/node/host"
	"github.com/zoobreak/zoobreak/wire"
)

// Server is a server without audits. It implements sim.Server.
type Server struct {
	*host.Host
	net       net.Network
	strangers *strangers
}

// Boot starts a server.
func Boot(cfg node.Config, env host.Env, now clock.Now) (Server, error) {
	others := &strangers{conns: map[net.Conn]bool{}}
	env.Evidence = others.filter(env.Evidence)
	h, err := host.Boot(cfg, env, now)
	return Server{h, env.Net, others}, err
}

// Serving reports whether the server leads or has joined a leader.
func (s Server) Serving() bool { return s.Node().Status().Serving }

// NetEvent implements sim.Server. Of the four-letter words it answers only "isro", by which client libraries look for a server.
// The host then closes the connection, as it does after any bytes that are no packet.
func (s Server) NetEvent(now clock.Now, ev net.Event) {
	if ev.Kind == net.Received && string(ev.Data) == "isro" {
		switch status := s.Node().Status(); {
		case status.ReadOnly:
			s.net.Send(ev.Conn, []byte("ro"))
		case status.Serving:
			s.net.Send(ev.Conn, []byte("rw"))
		}
	}
	s.strangers.deliver(ev, func() { s.Host.NetEvent(now, ev) })
}

// StallStage implements sim.Staged.
func (s Server) StallStage(now clock.Now, stage string, on bool) error {
	st, err := node.ParseStage(stage)
	if err == nil {
		s.Stall(now, st, on)
	}
	return err
}

// HeldBack implements sim.Staged.
func (s Server) HeldBack() int { return s.Node().HeldBack() }

// ExpireSession implements sim.Expirer.
func (s Server) ExpireSession(now clock.Now, session int64) { s.Expire(now, wire.SessionID(session)) }
