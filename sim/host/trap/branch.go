package trap

import "github.com/zoobreak/zoobreak/internal/lib/rng"

// Reseed gives the guest other thread choices and random bytes from now on, also in later incarnations.
func (g *Guest) Reseed(key rng.Key) {
	if g.branch = &key; g.host != nil {
		g.host.reseed()
	}
}

// key is the source of the latest incarnation's randomness.
func (g *Guest) key() rng.Key {
	if g.branch == nil {
		return g.machine.Key
	}
	return g.branch.Int(uint64(g.machine.Incarnation))
}

// PastStartup reports whether the program has connected to anything, made a declaration or ended.
func (g *Guest) PastStartup() bool {
	return g.host != nil && g.step == nil && (!g.alive || len(g.ports) > 0 || g.Declares())
}
