package apache

import (
	"fmt"
	"regexp"
	"slices"

	"github.com/zoobreak/zoobreak/node/quorum"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/wire"
)

// A configuration comes into force in two ways: its transaction is committed, or a quorum accepts a leader whose NEWLEADER
// has it. The second needs no transaction, since servers save a proposed configuration before they log it.

// parseMembers returns nil for a text that is no configuration.
func parseMembers(text []byte) *quorum.Config {
	c, _ := quorum.Parse(string(text))
	return c
}

// reconfigured takes a committed transaction.
func (o *Observer) reconfigured(leader int, x tree.Txn) {
	if x.Op != wire.OpReconfig {
		return
	}
	c := parseMembers(x.Data)
	if c == nil {
		o.step(leader, unreadable, x.Zxid, "has committed the configuration %q, which zoobreak cannot read", x.Data)
		return
	}
	o.members = c
	o.step(leader, reconfigures, c.Version, "commits the configuration %s: %s", c.Version, c.Who())
}

// inherits takes the configuration of a leader that has just been established. Other voters than those in force must come from
// a later reconfiguration. A version that begins an epoch is that of the initial members.
func (o *Observer) inherits(leader int, c *quorum.Config) {
	if c == nil {
		return
	}
	o.checkForgotten(leader, c)
	before := o.members
	switch o.members = c; {
	case !slices.Equal(c.Voters(), before.Voters()) && (c.Version < before.Version || c.Version.Counter() == 0):
		o.step(leader, configLost, before.Version, "leads with the configuration %s (%s), although %s (%s) was in force", c.Version, c.Who(), before.Version, before.Who())
	case c.Who() != before.Who():
		o.step(leader, reconfigures, c.Version, "completes the configuration %s as a new leader: %s", c.Version, c.Who())
	}
}

// admits takes a leader's UPTODATE, upon which a learner activates the configuration of NEWLEADER.
func (o *Observer) admits(leader, learner int, e wire.Epoch, c *quorum.Config) {
	switch r := &o.order; {
	case c == nil || e != r.epoch:
	case leader != r.leader && !r.split:
		r.split = true
		o.step(leader, secondLeader, c.Version, "leads epoch %d with the configuration %s (%s), although server %d leads that epoch with %s (%s)",
			e, c.Version, c.Who(), r.leader, o.members.Version, o.members.Who())
	case leader == r.leader && c.Version > o.members.Version:
		if learner >= 1 && learner <= len(o.servers) {
			o.servers[learner-1].proposal.activated = c.Version
		}
		o.step(leader, activatesEarly, c.Version, "lets server %d activate the configuration %s (%s), which is not committed", learner, c.Version, c.Who())
	}
}

// compareMembers reports a member that shows clients other voters than those in force. A configuration that is later than the
// walk is still on its way.
func (o *Observer) compareMembers(server int, w *walk) {
	shown, want := parseMembers([]byte(w.nodes[tree.ConfigPath].data)), o.members
	if shown != nil && o.isMember(server) && max(shown.Version, want.Version) <= w.zxid && !slices.Equal(shown.Voters(), want.Voters()) {
		o.step(server, configDiffers, w.zxid, "is audited at zxid %s: %s has the configuration %s (%s), and %s (%s) is in force",
			w.zxid, tree.ConfigPath, shown.Version, shown.Who(), want.Version, want.Who())
	}
}

func (o *Observer) isMember(server int) bool { return o.members.Has(quorum.ID(server)) }

const nextConfig = "zoo.cfg.dynamic.next"

var dynamicConfig = regexp.MustCompile(`(?m)^dynamicConfigFile=` + root + `/(.*)$`)

// configFile returns the name of the file with a server's active configuration, or "" if zoo.cfg has that.
func (s *server) configFile() string {
	static, _ := s.disk.ReadFile("zoo.cfg") // without it the start fails, which is reported
	if name := dynamicConfig.FindSubmatch(static); name != nil {
		return string(name[1])
	}
	return ""
}

// listItself does what an operator must do before a server that is no member can start: it adds the server to its own
// configuration. As an observer, and in the file of the same version, it changes no quorum.
//
// A server that has accepted the proposal to make it a member should need no operator, so it gets one start without.
func (o *Observer) listItself(s *server) {
	file, id := s.configFile(), quorum.ID(s.id)
	if file == "" {
		return
	}
	text, _ := s.disk.ReadFile(file)
	if c := parseMembers(text); c == nil || c.Has(id) {
		return
	}
	next, _ := s.disk.ReadFile(nextConfig)
	if c := parseMembers(next); c != nil && c.Has(id) && !s.unlisted {
		s.unlisted = true
		o.step(s.id, unlisted, c.Version, "starts while only %s lists it as a member", nextConfig)
		return
	}
	if s.disk.WriteFile(file, fmt.Appendf(text, "\n%s\n", o.settings.memberLine(s.id, quorum.Observer)), 0o644) == 0 {
		s.unlisted = false
		o.step(s.id, listed, 0, "is not in %s, so zoobreak adds it there as an observer, as an operator would", file)
	}
}
