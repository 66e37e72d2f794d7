package resolved

import (
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/guest"
	"github.com/zoobreak/zoobreak/sim/host/machine"
)

// Root is the randomness of a start-up of real processes. Consecutive seeds share one, and branch where it ends, so a worker
// can keep a snapshot of that instant. A run branches in the same way with a snapshot and without.
type Root struct {
	Noise uint64 `json:"noise"`
	Mixed int    `json:"mixed_segments,omitempty"`
	// Clients is how long after their start the clients are part of the start-up at most. It ends earlier if one connects,
	// declares or exits, so that each run has its own races between them. With 0 it ends before they start.
	Clients clock.Span `json:"clients,omitempty"`
	// Warm, if set, is the time of the plan until which the root's randomness holds, and the background writer waits. By then the
	// clients have loaded their code, so a plan without earlier faults can begin from a second snapshot.
	Warm clock.Span `json:"warm,omitempty"`
	// FixedBoots says that all restarts of one of Apache's servers are alike until it uses its data or the network.
	FixedBoots bool `json:"fixed_boots,omitempty"`
	// ClientBoots says that the first restarts of a client in Python or Java are alike in all runs of the root, until the user's code.
	ClientBoots bool `json:"client_boots,omitempty"`
}

// StartupKey returns the source of a real process's randomness until the run branches.
func (p *Plan) StartupKey(spec guest.Spec) rng.Key {
	if p.Root == nil {
		return spec.Seed
	}
	return rng.New(p.Root.Noise).Of("guest").Of(spec.Host.Name())
}

// TraitsOf returns how a guest's host differs from the others. Plans that share a start-up have the same traits.
func (p *Plan) TraitsOf(spec guest.Spec) machine.Traits {
	if p.Rules.IdenticalHosts {
		return machine.Traits{}
	}
	return machine.DrawTraits(p.StartupKey(spec), spec.Index)
}
