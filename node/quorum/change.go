package quorum

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// Why a change is refused; the client sees the code.
var (
	ErrStale     = errors.New("another configuration is in force")            // BadVersion
	ErrMalformed = errors.New("the change cannot be read")                    // MarshallingError
	ErrArguments = errors.New("the change is not one that can be made")       // BadArguments
	ErrTooFew    = errors.New("too few participants would be left to go on")  // BadArguments
	ErrGroups    = errors.New("incremental changes need quorums by majority") // BadArguments
)

// Code returns what the client of a change that is refused is told, as a ZooKeeper 3.8 does.
func Code(err error) wire.Code {
	switch {
	case err == nil:
		return wire.OK
	case errors.Is(err, ErrStale):
		return wire.BadVersion
	case errors.Is(err, ErrMalformed):
		return wire.MarshallingError
	}
	return wire.BadArguments
}

// Request is a change that somebody asks for: servers that join (or change their address
// or role) and leave, or all the members that shall be.
type Request struct {
	Joining []string // "server.4=host:2888:3888:observer;2181"
	Leaving []string // ids
	// Full says that Members are all that shall be. They are lines as Parse reads them:
	// servers, groups, weights. Who joins or leaves then is not looked at.
	Full    bool
	Members []string
	From    wire.Zxid // the version that must be in force; -1 for any
	// Secure allows lines that name a port for TLS clients.
	Secure bool
}

// admits refuses lines with a place for TLS clients, unless they are allowed.
func (r Request) admits(lines []string) error {
	for _, line := range lines {
		if !r.Secure && strings.Count(line, ";") > 1 {
			return fmt.Errorf("%w: %q has more than one client address", ErrArguments, line)
		}
	}
	return nil
}

// Asked reads the request of a client.
func Asked(r *wire.Reconfig) Request {
	list := func(s string) []string {
		if s == wire.NullString {
			return nil
		}
		return SplitList(s)
	}
	return Request{Joining: list(r.Joining), Leaving: list(r.Leaving), Full: r.NewMembers != wire.NullString, Members: list(r.NewMembers), From: r.Config}
}

// SplitList takes apart a list as reconfig carries it: by commas.
func SplitList(text string) []string {
	return slices.DeleteFunc(strings.Split(text, ","), func(s string) bool { return strings.TrimSpace(s) == "" })
}

// Change returns the configuration that the request asks for, with the version of the
// transaction that makes it. Fewer than least participants cannot be left.
func (c *Config) Change(r Request, version wire.Zxid, least int) (*Config, error) {
	if r.From != -1 && r.From != c.Version {
		return nil, fmt.Errorf("%w: version %x, not %x", ErrStale, uint64(c.Version), uint64(r.From))
	}
	members, err := c.changed(r)
	if err != nil {
		return nil, err
	}
	next, err := New(version, members)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrArguments, err)
	}
	if n := len(next.Voters()); n < least {
		return nil, fmt.Errorf("%w: %d, at least %d", ErrTooFew, n, least)
	}
	if err := next.distinct(); err != nil {
		return nil, err
	}
	return next, nil
}

func (c *Config) changed(r Request) ([]Member, error) {
	switch {
	case r.Full:
		if err := r.admits(r.Members); err != nil {
			return nil, err
		}
		return parseMembers(r.Members)
	case c.groups:
		return nil, ErrGroups
	}
	members := c.Members()
	for _, text := range r.Leaving {
		id, err := ParseID(strings.TrimSpace(text))
		if err != nil {
			return nil, fmt.Errorf("%w: %w", ErrMalformed, err)
		}
		// Who is not there has left already: no error, as in ZooKeeper.
		members = slices.DeleteFunc(members, func(m Member) bool { return m.ID == id })
	}
	if err := r.admits(r.Joining); err != nil {
		return nil, err
	}
	for _, text := range r.Joining {
		m, err := ParseMember(strings.TrimSpace(text))
		if err == nil && m.Client == "" && m.Secure == "" {
			err = fmt.Errorf("%q has no client port (;2181)", text)
		}
		if err != nil {
			return nil, fmt.Errorf("%w: %w", ErrArguments, err)
		}
		members = append(slices.DeleteFunc(members, func(o Member) bool { return o.ID == m.ID }), m)
	}
	return members, nil
}

// parseMembers reads all that a configuration shall have. One that has observers alone is
// one that a ZooKeeper does not expect, and answers as if it could not read it.
func parseMembers(lines []string) ([]Member, error) {
	members, err := parseLines(lines)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrArguments, err)
	}
	observes := func(m Member) bool { return m.Role == Observer }
	if len(members) > 0 && !slices.ContainsFunc(members, func(m Member) bool { return !observes(m) }) {
		return nil, fmt.Errorf("%w: there is no participant", ErrMalformed)
	}
	return members, nil
}

// distinct makes sure that no two servers are to listen in one place.
func (c *Config) distinct() error {
	seen := map[string]ID{}
	for _, m := range c.members {
		for _, port := range []uint16{m.Quorum, m.Election} {
			at := fmt.Sprintf("%s:%d", hostText(m.Host), port)
			if other, taken := seen[at]; taken && port != 0 {
				return fmt.Errorf("%w: server.%v and server.%v would both listen at %s", ErrArguments, other, m.ID, at)
			}
			seen[at] = m.ID
		}
	}
	return nil
}
