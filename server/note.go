package server

import (
	"context"
	"log/slog"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/server/gate"
)

// note counts and logs what the node reports.
func (s *Server) note(f history.Fact) {
	switch f.Kind {
	case history.Role:
		if f.Role == history.Looking {
			s.counts.Looking++
		}
		s.log("role", "role", f.Note)
	case history.Established:
		s.log("leads", "epoch", f.Epoch, "zxid", f.Zxid)
	case history.Synced:
		s.log("up to date", "zxid", f.Zxid)
	case history.Restored:
		s.counts.Snapshot++
		s.log("restored", "zxid", f.Zxid)
	case history.Unexpected:
		s.counts.Unexpected++
		s.cfg.Log.Warn("a peer violated the protocol and was disconnected; is it another version, or not a server?",
			"server", s.cfg.ID.Number(), "rule", f.Note)
	case history.TurnedAway:
		s.counts.TurnedAway++
	case history.CutOff:
		s.counts.CutOff++
		s.cfg.Log.Warn("too many replies are unread, so the client with the most was disconnected; does it read its replies?",
			"server", s.cfg.ID.Number(), slog.Any("session", f.Session))
	case history.SessionExpired:
		s.counts.Expired++
		s.cfg.Log.Debug("session expires", "server", s.cfg.ID.Number(), slog.Any("session", f.Session))
	}
}

func (s *Server) log(what string, args ...any) {
	s.cfg.Log.Info(what, append([]any{"server", s.cfg.ID.Number()}, args...)...)
}

// refused logs who did not finish a handshake of TLS. Of clients there may be any number.
func (s *Server) refused(p net.Port, from net.Addr, why error) {
	level := slog.LevelWarn
	if p == gate.SecurePort {
		level = slog.LevelDebug
	}
	s.cfg.Log.Log(context.Background(), level, "a connection is refused", "server", s.cfg.ID.Number(), "from", from, "why", why)
}
