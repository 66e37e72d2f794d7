package server

import (
	"errors"
	"io/fs"
	stdnet "net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/net"
	"github.com/zoobreak/zoobreak/node/host"
	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/server/gate"
	"github.com/zoobreak/zoobreak/server/internal/properties"
)

// configured takes in the configuration that is in force. What recovery goes by is in the
// data directory; the files beside the zoo.cfg are for those who run the server, and for a
// start on an empty data directory, as ZooKeeper has them.
func (s *Server) configured(c *quorum.Config) {
	s.names.know(c)
	if c.Version == 0 {
		return // it says what the server was started with
	}
	s.cfg.Log.Info("configuration", "server", s.cfg.ID.Number(), "version", strconv.FormatUint(uint64(c.Version), 16), "members", c.Who())
	m, ok := c.Member(s.cfg.ID)
	if !ok {
		s.cfg.Log.Warn("this server is not a member of the ensemble: it follows without a vote", "server", s.cfg.ID.Number())
	}
	if s.cfg.File != "" {
		if err := writeDynamic(s.cfg.File, c, m); err != nil {
			s.cfg.Log.Warn("the dynamic configuration file could not be written; the members are stored in the data directory", "file", s.cfg.File, "error", err)
		}
	}
	if ok && !s.cfg.alone() {
		s.move(m)
	}
}

// move listens where a configuration says that this server is.
func (s *Server) move(m quorum.Member) {
	quorumAt, electionAt := s.cfg.meeting(m)
	s.rebind(host.QuorumPort, &s.listens.Quorum, quorumAt)
	s.rebind(host.ElectionPort, &s.listens.Election, electionAt)
	if m.Client != "" && s.cfg.Client != "" {
		s.rebind(host.ClientPort, &s.listens.Client, m.Client)
	}
	if m.Secure != "" && s.cfg.SecureClient != "" {
		s.rebind(gate.SecurePort, &s.listens.SecureClient, m.Secure)
	}
}

// rebind goes to another port. Another address with the same port cannot be had while the
// old one is held; it counts from the next start on.
func (s *Server) rebind(p net.Port, bound *string, at string) {
	if *bound != "" && portOf(*bound) == portOf(at) || portOf(at) == "0" {
		return
	}
	if err := s.net.Rebind(p, at); err != nil {
		s.cfg.Log.Error("cannot listen where the configuration says", "server", s.cfg.ID.Number(), "address", at, "error", err)
		return
	}
	s.net.Listen(p)
	*bound = s.net.Bound(p)
}

func portOf(addr string) string {
	_, port, _ := stdnet.SplitHostPort(addr)
	return port
}

// writeDynamic writes the members to a file of their own, whose name ends in the version,
// and lets the zoo.cfg name it in place of what it says of members itself. The first time
// the zoo.cfg as it was is kept. New files get its mode and owner, since it may hold secrets.
func writeDynamic(file string, c *quorum.Config, own quorum.Member) error {
	file, err := filepath.Abs(file)
	if err != nil {
		return err
	}
	was, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	like, err := os.Stat(file)
	if err != nil {
		return err
	}
	dynamic := file + ".dynamic." + strconv.FormatUint(uint64(c.Version), 16)
	if err := replaceFile(dynamic, c.Lines(), like); err != nil {
		return err
	}
	parsed, err := properties.Parse(file, was)
	if err != nil {
		return err
	}
	now := withDynamic(parsed, dynamic, own)
	if now == string(was) {
		return nil
	}
	if _, err := os.Stat(file + ".bak"); errors.Is(err, fs.ErrNotExist) {
		if err := replaceFile(file+".bak", string(was), like); err != nil {
			return err
		}
	}
	return replaceFile(file, now, like)
}

// withDynamic returns a zoo.cfg that names the dynamic file instead of the members. A client
// address in the server's own line replaces the key of its port. It replaces the key of its host
// only if it names one, or the next start would listen on every interface.
func withDynamic(cfg properties.File, dynamic string, own quorum.Member) string {
	replaced := map[string]bool{
		"server": true, "group": true, "weight": true, "dynamicConfigFile": true, "peerType": true,
		"clientPort": own.Client != "", "clientPortAddress": namesHost(own.Client),
		"secureClientPort": own.Secure != "", "secureClientPortAddress": namesHost(own.Secure),
	}
	lines := cfg.Lines
	for _, e := range slices.Backward(cfg.Entries) {
		if kind, _, _ := strings.Cut(e.Key, "."); replaced[kind] {
			lines = slices.Delete(lines, e.First-1, e.Last)
		}
	}
	text := strings.TrimRight(strings.Join(lines, "\n"), "\n")
	if strings.HasSuffix(text, `\`) {
		text += "\n" // or the new line would continue the last one
	}
	return text + "\ndynamicConfigFile=" + properties.Escape(dynamic) + "\n"
}

func namesHost(address string) bool {
	host, _, _ := stdnet.SplitHostPort(address)
	return host != "" && !stdnet.ParseIP(host).IsUnspecified()
}
