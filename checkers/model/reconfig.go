package model

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
	"github.com/zoobreak/zoobreak/wire/behaviors"
)

// ensemble is who the servers are. The configuration that is in force is not what its node
// says: the superuser may write anything there.
type ensemble struct {
	version wire.Zxid      // 0: that of the beginning, which nobody has proposed
	members map[int]member // by number
}

// ensembleOf reads the lines of a valid configuration.
func ensembleOf(lines []string) ensemble {
	e, ok := parseEnsemble(lines, true)
	if !ok {
		panic(fmt.Sprintf("model: %q is no configuration", lines))
	}
	return e
}

// Reconfigured reports whether a transaction has made the configuration that clients read.
// The first one each server writes by itself, with a time of its own.
func (s *State) Reconfigured() bool { return s.ensemble.version != 0 }

// reconfig changes the ensemble. Whether a change is under way, and whether a quorum of the
// new servers is in sync, the committed order does not tell: Write.Refused does.
func (t *transaction) reconfig(op wire.Request) Answer {
	r := op.Reconfig
	switch {
	case !t.cfg.Reconfig:
		return refuse(wire.ReconfigDisabled)
	case t.cfg.Members == nil:
		return refuse(wire.Unimplemented) // there is no ensemble
	case t.Refused == wire.ReconfigInProgress:
		return refuse(t.Refused)
	case r.Config != -1 && r.Config != t.ensemble.version:
		return refuse(wire.BadVersion)
	}
	next, code := t.ensemble.changed(r, behaviors.Of(t.cfg.Version).SecureMembers)
	switch {
	case code != wire.OK:
		return refuse(code)
	case len(next.voters()) < max(1, t.cfg.LeastVoters), !next.workable():
		return refuse(wire.BadArguments)
	case t.Refused == wire.NewConfigNoQuorum && !next.surelyQuorum(t.InSync):
		return refuse(t.Refused)
	}
	n := t.find(configPath)
	if !t.allowed(n.acl, wire.PermWrite, t.Who) {
		return refuse(wire.NoAuth)
	}
	next.version = t.Zxid
	t.ensemble = next
	n.data, n.version, n.mzxid, n.mtime = []byte(next.text()), -1, t.Zxid, t.Millis
	t.changed(wire.NodeDataChanged, configPath, n)
	return answer(wire.Reply{Data: n.data, Stat: t.stat(configPath)})
}

const configPath = "/zookeeper/config"

// changed returns the members that a request asks for. It names all of them, or who joins
// and who leaves; all of them counts.
func (e ensemble) changed(r *wire.Reconfig, secure bool) (next ensemble, c wire.Code) {
	switch {
	case r.NewMembers != wire.NullString:
		next, ok := parseEnsemble(list(r.NewMembers), secure)
		if !ok {
			return next, wire.BadArguments
		}
		if len(next.members) > 0 && len(next.voters()) == 0 {
			return next, wire.MarshallingError // ZooKeeper runs into it
		}
		return next, wire.OK
	case e.grouped():
		return next, wire.BadArguments
	}
	next.members = maps.Clone(e.members)
	for _, number := range list(r.Leaving) {
		id, err := strconv.Atoi(number)
		if err != nil || id < 0 {
			return next, wire.MarshallingError
		}
		delete(next.members, id)
	}
	for _, line := range list(r.Joining) {
		id, m, ok := parseMember(line, secure)
		if !ok || m.client == "" && m.secure == "" {
			return next, wire.BadArguments
		}
		next.members[id] = m
	}
	return next, wire.OK
}

func list(s string) []string {
	if s == wire.NullString {
		return nil
	}
	return slices.DeleteFunc(strings.Split(s, ","), func(s string) bool { return s == "" })
}
