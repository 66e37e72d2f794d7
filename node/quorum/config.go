package quorum

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/zoobreak/zoobreak/wire"
)

// ID names a server of the ensemble: 1 to MaxID, or ServerZero. The value 0 means no server.
type ID int

const (
	// LastID is the greatest ID that is also the top byte of its server's session ids. MaxID is the limit.
	LastID ID = 254
	// MaxID is the greatest number of a server.
	MaxID ID = 1<<30 - 1
	// ServerZero is the ID of the server that a configuration calls server.0.
	ServerZero = MaxID + 1
)

// Valid reports whether id can name a server.
func (id ID) Valid() bool { return 1 <= id && id <= ServerZero }

// Number returns the N of server.N.
func (id ID) Number() int { return int(id % ServerZero) }

func (id ID) String() string { return strconv.Itoa(id.Number()) }

// Role is what a member does.
type Role uint8

// The roles.
const (
	Participant Role = iota // votes, and its disk counts
	Observer                // serves clients; counts nowhere (A28.7)
)

var roleNames = [...]string{Participant: "participant", Observer: "observer"}

func (r Role) String() string { return roleNames[r] }

// Member is one server.
type Member struct {
	ID       ID
	Role     Role
	Host     string
	Quorum   uint16 // port for learners
	Election uint16
	Client   string // where clients connect, "host:port" or "port"; may be empty
	Secure   string // the same for TLS clients
	// Weight and Group are for hierarchical quorums; without any group every participant
	// weighs 1 in one group.
	Weight int
	Group  int
}

// Config is one configuration of an ensemble. It is never changed; Change makes another.
type Config struct {
	Version wire.Zxid // of the reconfig that made it; 0 for a static one
	members []Member  // ascending
	groups  bool      // quorums are by group
}

// New returns a configuration, or says what is wrong with it.
func New(version wire.Zxid, members []Member) (*Config, error) {
	c := &Config{Version: version, members: slices.Clone(members)}
	slices.SortFunc(c.members, func(a, b Member) int { return cmp.Compare(a.ID, b.ID) })
	grouped := 0
	var byLowByte [256]ID
	for i, m := range c.members {
		switch {
		case !m.ID.Valid():
			return nil, fmt.Errorf("quorum: server.%d: ids are 1 to %d", m.ID, MaxID)
		case i > 0 && c.members[i-1].ID == m.ID:
			return nil, fmt.Errorf("quorum: server.%v occurs twice", m.ID)
		case byLowByte[uint8(m.ID)] != 0:
			return nil, fmt.Errorf("quorum: server.%v and server.%v would give out the same session ids, which hold only one byte of the server's id; use ids up to 255", byLowByte[uint8(m.ID)], m.ID)
		case m.Weight < 0:
			return nil, fmt.Errorf("quorum: weight.%v is %d; it must not be negative", m.ID, m.Weight)
		}
		byLowByte[uint8(m.ID)] = m.ID
		if m.Role == Participant && m.Group != 0 {
			grouped++
		}
	}
	c.groups = grouped > 0
	if voters := len(c.Voters()); voters == 0 {
		return nil, fmt.Errorf("quorum: there is no participant")
	} else if c.groups && grouped != voters {
		return nil, fmt.Errorf("quorum: %d of %d participants are in a group; all must be, or none", grouped, voters)
	}
	if c.groups && len(c.weights()) == 0 {
		return nil, fmt.Errorf("quorum: no participant has a weight, so nothing is a quorum")
	}
	return c, nil
}

// Simple returns a static configuration of participants without addresses, each of which
// counts alike.
func Simple(voters ...ID) *Config {
	members := make([]Member, len(voters))
	for i, id := range voters {
		members[i].ID = id
	}
	c, err := New(0, members)
	if err != nil {
		panic("quorum: Simple: " + err.Error())
	}
	return c
}

// At returns the same configuration with another version.
func (c *Config) At(version wire.Zxid) *Config {
	same := *c
	same.Version = version
	return &same
}

// Lines is the configuration without its version, as a file about members has it.
func (c *Config) Lines() string {
	text := c.String()
	return text[:strings.LastIndexByte(text, '\n')]
}

// Who says in short who belongs to it: "1 2 3", or "1 2 3, observing 4".
func (c *Config) Who() string {
	if observers := c.Observers(); len(observers) > 0 {
		return List(c.Voters()) + ", observing " + List(observers)
	}
	return List(c.Voters())
}

// List names servers as facts do: "1 2 3".
func List(ids []ID) string { return strings.Trim(fmt.Sprint(ids), "[]") }

// Members returns all members, ascending.
func (c *Config) Members() []Member { return slices.Clone(c.members) }

// Member returns a member.
func (c *Config) Member(id ID) (Member, bool) {
	i, ok := slices.BinarySearchFunc(c.members, id, func(m Member, id ID) int { return cmp.Compare(m.ID, id) })
	if !ok {
		return Member{}, false
	}
	return c.members[i], true
}

// Has reports whether id is a member.
func (c *Config) Has(id ID) bool {
	_, ok := c.Member(id)
	return ok
}

// Voters returns the participants, ascending.
func (c *Config) Voters() []ID { return c.withRole(Participant) }

// Observers returns the observers, ascending.
func (c *Config) Observers() []ID { return c.withRole(Observer) }

func (c *Config) withRole(r Role) (ids []ID) {
	for _, m := range c.members {
		if m.Role == r {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// Votes reports whether id is a participant.
func (c *Config) Votes(id ID) bool {
	m, ok := c.Member(id)
	return ok && m.Role == Participant
}

// MayLead reports whether id may become leader: a participant, and in hierarchical quorums
// one that weighs something.
func (c *Config) MayLead(id ID) bool {
	m, ok := c.Member(id)
	return ok && m.Role == Participant && (!c.groups || m.Weight > 0)
}

// String is the data of /zookeeper/config: a line for each server, and the version.
func (c *Config) String() string {
	var b strings.Builder
	for _, m := range c.members {
		fmt.Fprintf(&b, "server.%v=%s\n", m.ID, m.Address())
	}
	c.writeGroups(&b)
	fmt.Fprintf(&b, "version=%x", uint64(c.Version))
	return b.String()
}

// writeGroups writes a line for each group, and one for each weight.
func (c *Config) writeGroups(b *strings.Builder) {
	if !c.groups {
		return
	}
	byGroup := map[int][]string{}
	for _, m := range c.members {
		if m.Role == Participant {
			byGroup[m.Group] = append(byGroup[m.Group], m.ID.String())
		}
	}
	for _, group := range slices.Sorted(maps.Keys(byGroup)) {
		fmt.Fprintf(b, "group.%d=%s\n", group, strings.Join(byGroup[group], ":"))
	}
	for _, m := range c.members {
		if m.Role == Participant {
			fmt.Fprintf(b, "weight.%v=%d\n", m.ID, m.Weight)
		}
	}
}

// Address is the member's value in a configuration: "host:quorum:election:role;client;secure".
func (m Member) Address() string {
	s := fmt.Sprintf("%s:%d:%d:%s", hostText(m.Host), m.Quorum, m.Election, m.Role)
	return strings.TrimRight(s+";"+clientText(m.Client)+";"+clientText(m.Secure), ";")
}

// clientText shows a port alone as one of all addresses.
func clientText(at string) string {
	if at == "" || strings.Contains(at, ":") {
		return at
	}
	return "0.0.0.0:" + at
}

// hostText brackets IPv6 addresses, whose colons would read as separators.
func hostText(host string) string {
	if strings.Contains(host, ":") {
		return "[" + host + "]"
	}
	return host
}
