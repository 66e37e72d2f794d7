package zoocfg

import (
	"fmt"
	"strings"

	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// ensemble reads the lines about members. A single member is a standalone server, as in ZooKeeper.
func (b *builder) ensemble() error {
	var lines []string
	servers := 0
	for _, s := range b.members {
		if strings.ContainsAny(s.Key+s.Value, "\r\n") {
			return s.wrong("it contains a line break")
		}
		if strings.HasPrefix(s.Key, "server.") {
			servers++
			s.Value = b.serverLine(s)
			m, err := quorum.ParseMember(s.Key + "=" + s.Value)
			if err != nil {
				return fmt.Errorf("%s: %w", s.Where, err)
			}
			if m.Secure != "" && !behaviors.Of(b.cfg.Version).SecureMembers {
				return s.wrong("a second client address needs zookeeperVersion=%s", wire.Version310)
			}
		}
		lines = append(lines, s.Key+"="+s.Value)
	}
	if servers == 0 {
		for _, s := range b.members {
			b.warn(s, "ignored, because there is no server.N line")
		}
		return nil
	}
	e, err := quorum.Parse(strings.Join(lines, "\n"))
	if err != nil {
		return fmt.Errorf("%s: %s", b.members[0].Where, printable(err.Error()))
	}
	b.cfg.Ensemble = e
	return nil
}

// serverLine rewrites the rarer forms that ZooKeeper accepts into the usual one.
func (b *builder) serverLine(s Setting) string {
	parts := strings.Split(strings.TrimRight(s.Value, ";"), ";")
	peers, _, several := strings.Cut(parts[0], "|")
	if several {
		b.warn(s, "multiple addresses are not supported; only the first is used")
	}
	line := strings.TrimRight(peers, ":")
	for _, client := range parts[1:] {
		if strings.HasPrefix(client, ":") {
			client = loopback + client
		}
		line += ";" + client
	}
	return line
}

// identity finds out which server this is.
func (b *builder) identity() (err error) {
	s := b.id
	if s.Value == "" && b.cfg.Dir != "" {
		s.Key = "myid"
		if s.Value, s.Where, err = readID(b.cfg.Dir); err != nil {
			return err
		}
	}
	if s.Value != "" {
		if b.cfg.ID, err = quorum.ParseID(s.Value); err != nil {
			return s.wrong("an id is a number from 0 to %d", quorum.MaxID)
		}
	}
	if b.cfg.Ensemble == nil {
		return nil
	}
	switch members := b.cfg.Ensemble.Members(); {
	case b.cfg.ID == 0 && len(members) > 1:
		return fmt.Errorf("%s: which of the servers is this? There is no file myid in the dataDir, and no --id", b.members[0].Where)
	case b.cfg.ID == 0:
		b.cfg.ID = members[0].ID
	case len(members) == 1 && members[0].ID != b.cfg.ID && !b.cfg.NeverAlone && !b.cfg.ReconfigEnabled:
		b.warn(b.members[0], "ignored, because it is the only server line and this is server "+b.cfg.ID.String())
		b.cfg.Ensemble = nil
	}
	return nil
}
