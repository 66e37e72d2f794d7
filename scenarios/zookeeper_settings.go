package scenarios

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/node/tree"
	"github.com/zoobreak/zoobreak/scenarios/internal/simserver"
	"github.com/zoobreak/zoobreak/wire"
)

// Modes are ways to set a service up that its clients notice.
type Modes struct {
	ReadOnly        bool `json:"read_only,omitempty"`        // servers that find no leader let clients read that ask for it, and some do
	LocalSessions   bool `json:"local_sessions,omitempty"`   // sessions begin as ones that one server alone knows
	UpgradeSessions bool `json:"upgrade_sessions,omitempty"` // and become global when they are to own something

	Quotas   bool `json:"quotas,omitempty"`   // hard limits of quotas refuse writes
	Reconfig bool `json:"reconfig,omitempty"` // the superuser may change the members
	Growing  bool `json:"growing,omitempty"`  // a server that restarts has one more observer in its configuration file
	// Standalone runs the only server without an ensemble, as a zoo.cfg without members does.
	Standalone bool `json:"standalone,omitempty"`
	SkipACL    bool `json:"skip_acl,omitempty"` // ACLs are kept, and not enforced
	// Identities turns on SASL and the ACL scheme x509. All clients but the first have a certificate.
	Identities bool `json:"identities,omitempty"`
	// Shrinking keeps these two.
	ZooKeeper wire.Version `json:"zookeeper,omitempty"` // the release that the servers behave like; empty is Debian's 3.8.0. In apache-sweep, if set, that of their first incarnations
	Import    string       `json:"import,omitempty"`    // hash of the znodes that the run starts from; see Scenario.StartFrom
}

// DrawModes leaves each alone in two of three plans.
func DrawModes(key rng.Key) (m Modes) {
	m.ReadOnly = key.Of("read only").Chance(1, 3)
	m.LocalSessions = key.Of("local sessions").Chance(1, 3)
	m.UpgradeSessions = m.LocalSessions && key.Of("upgrade").Chance(2, 3)
	return m
}

// Write is a node that the background writer creates, and then keeps changing.
type Write struct {
	Path     wire.Path
	Children bool // it creates, changes and deletes children, and leaves the node's own data alone
}

// UseZooKeeper makes the servers of every plan that is drawn behave like a ZooKeeper release.
func (s *Scenario) UseZooKeeper(v wire.Version) { s.alsoFix(func(p *Plan) { p.Modes.ZooKeeper = v }) }

// stateVersion gives a new plan with built-in servers the name of one release, so that it replays alike when the default changes.
func (d *draft) stateVersion() {
	p := d.plan
	if d.serverSort()&builtInServers == 0 && !p.LocalServer {
		return
	}
	if v, err := wire.ParseVersion(string(p.Modes.ZooKeeper)); err == nil { // admitModes reports an invalid one
		p.Modes.ZooKeeper = cmp.Or(v, wire.DefaultVersion)
	}
}

// chosen returns the modes without the default version, which a plan states although its test has not asked for it.
func (m Modes) chosen() Modes {
	const defaultInStoredPlans = "3.8.6"
	if m.ZooKeeper == wire.DefaultVersion || m.ZooKeeper == defaultInStoredPlans {
		m.ZooKeeper = ""
	}
	return m
}

// StartFrom makes every run start with the nodes, which must be as tree.Build wants them.
//
// A run has its own zxids and its own clock. So the nodes get zxid 0, and containers and TTL nodes
// become persistent. Plans hold only a hash of the nodes, because plans end up in logs.
func (s *Scenario) StartFrom(nodes []tree.Stored) error {
	service := s.service()
	isBeside := s.System.Ensemble() > 0 && service.Server != nil
	if !isBeside && (service.Name != ownService.Name || service.Raw) {
		return errors.New("only the built-in ZooKeeper can start from imported znodes, and not with raw clients")
	}
	initial, err := simserver.NewInitialTree(nodes)
	if err != nil {
		return err
	}
	s.Initial = initial
	s.alsoFix(func(p *Plan) {
		p.Modes.Import = initial.Hash
		p.Knobs.Window, p.Knobs.SendChunk = 0, 0 // their drawn values are sized for a nearly empty tree
	})
	return nil
}

// initialOf is what the history of a run records about the servers before it.
func (b *binding) initialOf() *history.Initial {
	p := b.plan
	initial := &history.Initial{Version: p.Modes.ZooKeeper, MaxSessions: p.Knobs.maxSessions(p.Servers, b.longestSession())}
	if b.scenario.Initial != nil {
		initial.Znodes = b.scenario.Initial.Znodes
	} else if initial.Version == "" && initial.MaxSessions == nil {
		return nil
	}
	return initial
}

// admitModes refuses a plan that would not replay, because it ran on other imported data.
func (b *binding) admitModes() error {
	s := b.scenario
	m := b.plan.Modes
	switch v, err := wire.ParseVersion(string(m.ZooKeeper)); {
	case err != nil || v != m.ZooKeeper && !m.ZooKeeper.IsLegacy():
		return fmt.Errorf("modes.zookeeper is %q; it must be a known release, such as %s", m.ZooKeeper, wire.DefaultVersion)
	case m.Import == "":
	case s.Initial == nil:
		return fmt.Errorf("modes.import: the plan starts from imported znodes, and scenario %s imports none", s.Name)
	case m.Import != s.Initial.Hash:
		return fmt.Errorf("modes.import: the plan starts from imported znodes with the hash %q, and those of the test have %q; restore that data, or remove the field to run the plan on the present data", m.Import, s.Initial.Hash)
	}
	return nil
}

type initialTree = simserver.InitialTree

// validatePolicy refuses a plan that names no policy of the built-in client.
func (p *Plan) validatePolicy() error {
	_, err := client.ParsePolicy(p.Policy)
	return err
}
