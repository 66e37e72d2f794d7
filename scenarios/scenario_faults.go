package scenarios

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/scenarios/faults/patterns"
	"github.com/zoobreak/zoobreak/scenarios/resolved"
	"github.com/zoobreak/zoobreak/sim"
	"github.com/zoobreak/zoobreak/sim/fault"
	"github.com/zoobreak/zoobreak/sim/fault/defaults"
)

// AddStory lets plans have more faults, behind those of the Story that there is.
func (s *Scenario) AddStory(draw func(key rng.Key) []fault.Clause) {
	s.Story, s.added = followedBy(s.Story, draw), followedBy(s.added, draw)
}

func followedBy(before, draw patterns.Story) patterns.Story {
	return func(key rng.Key) (all []fault.Clause) {
		if before != nil {
			all = before(key)
		}
		return append(all, draw(key)...)
	}
}

// narrowsRequests reports whether a test keeps kills and similar faults from some clients or times: its fault set has fewer
// clients, or it has wrapped or replaced the Story. Those faults must then stay as the Story draws them.
func (s *Scenario) narrowsRequests() bool {
	const samples = 32 // a wrapper may leave some stories as they are
	if s.Faults.Clients < s.Clients {
		return true
	}
	for i := range uint64(samples) {
		if key := rng.New(i); !slices.Equal(requestedIn(s.Story, key), requestedIn(s.added, key)) {
			return true
		}
	}
	return false
}

// requestedIn returns the faults of clients that a story draws for the entries of with. The story may be nil.
func requestedIn(story patterns.Story, key rng.Key) []fault.Clause {
	if story == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(story(key)), func(c fault.Clause) bool { return !patterns.IsOfStory(c) || !c.NeedsOwnClient() })
}

// StoryOf returns the faults that the Story adds to the plan of a seed.
func (s *Scenario) StoryOf(seed uint64) []fault.Clause {
	return s.storySystem(seed).DueStory(seed)
}

// Without leaves faults of these kinds out of all plans.
func (s *Scenario) Without(kinds ...fault.Kind) {
	unwanted := func(k fault.Kind) bool { return slices.Contains(kinds, k) }
	s.Faults.Kinds = slices.DeleteFunc(slices.Clone(s.Faults.Kinds), unwanted)
	s.excluded = slices.Concat(s.excluded, kinds)
}

// PauseGuests pauses guests now and then, as a garbage collection or a busy machine does, mostly just after they have acquired
// a lock. A Go function can be paused in tier B only.
func (s *Scenario) PauseGuests() { s.AddStory(patterns.Pauses(s.Faults)) }

// KillGuests kills and restarts guests, mostly just after they have acquired a lock or sent a write. A Go function can be
// killed in tier B only.
func (s *Scenario) KillGuests() {
	s.AddStory(patterns.Kills(s.Faults, s.unknownGuests))
	s.killsGuests = true
}

// SkewGuests makes the clocks of guests run at other rates, stand still, and show other times; likewise.
func (s *Scenario) SkewGuests() { s.AddStory(patterns.Clocks(s.Faults, s.unknownGuests)) }

// SlowGuests makes a client slow in half of the plans. A Go function can be slowed in tier B only.
func (s *Scenario) SlowGuests() { s.AddStory(patterns.Slowness(s.Faults, s.unknownGuests)) }

// limitRestarts removes faults that restart guests, until the plan has no more incarnations than a run has room for.
// It picks them at random, so that the others stay spread over the run, and keeps those at crash points longest.
func (d *draft) limitRestarts() {
	p := d.plan
	for d.admitIncarnations() != nil {
		var restarts, timed []int
		for i, c := range p.Faults {
			if !crashes(c) && !slices.ContainsFunc(defaults.StopParts(c), crashes) && !slices.Contains(defaults.DiskErrorKinds, c.Kind) {
				continue
			}
			if restarts = append(restarts, i); !c.AtCrashPoint() {
				timed = append(timed, i)
			}
		}
		if len(timed) > 0 {
			restarts = timed
		}
		if len(restarts) == 0 {
			return // the world itself is too large, which Admit reports
		}
		i := restarts[p.Noise.First().Of("restarts").Int(uint64(len(p.Faults))).Below(uint64(len(restarts)))]
		p.Faults = append(append([]fault.Clause{}, p.Faults[:i]...), p.Faults[i+1:]...) // other plans may share the array
	}
}

func crashes(c fault.Clause) bool { return slices.Contains(patterns.CrashKinds, c.Kind) }

// admitIncarnations refuses a plan that may restart guests more often than their kind has room for.
func (b *binding) admitIncarnations() error {
	for _, k := range b.kind.guests {
		if n := b.incarnations(k); k.MaxIncarnations > 0 && n > k.MaxIncarnations {
			return fmt.Errorf("faults: the guests would have %d incarnations in all, and can have %d; kill them less often", n, k.MaxIncarnations)
		}
	}
	return nil
}

// incarnations returns how many the guests of a kind can have at most.
func (b *binding) incarnations(k *resolved.Kind) (n int) {
	p := b.plan
	clients, servers := 0, 0
	if slices.Contains(b.kind.clients, k) {
		clients = p.Clients
	}
	if slices.Contains(b.kind.servers, k) {
		servers = p.Servers
		n = servers*(1+sim.MaxRestarts) + 1 // and the probe
	}
	for _, c := range p.Faults {
		for _, part := range defaults.StopParts(c) {
			if crashes(part) && part.Who.Kind == "rivals" {
				n += clients
			} else if crashes(part) {
				n += min(clients, 1)
			}
		}
		if c.NeedsOwnClient() && slices.Contains(patterns.CrashKinds, c.Kind) {
			n += min(clients, 1)
		} else if slices.Contains(patterns.CrashKinds, c.Kind) || slices.Contains(defaults.DiskErrorKinds, c.Kind) || c.Kind.Damages() {
			n += servers
		}
	}
	return n + clients
}
