package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Deployed is a role whose processes can be restarted gracefully.
type Deployed struct {
	Processes   []fault.Who // as the plan names them, so Users does not apply
	HasPrevious bool
	HasKills    bool
	// Surges reports whether some of its deploys start the next instance first, given whether anybody dials the role.
	Surges func(isDialed bool) bool
}

// IsDeploy reports whether a pattern draws graceful restarts.
func IsDeploy(pattern string) bool { return pattern == graceful.Name || pattern == Upgrade }

// DeploysAtEnsemble reports whether the deploys of a seed aim at a ZooKeeper beside the user's servers. Only those plans can name
// its requests, and only the others the messages between the user's own processes.
func DeploysAtEnsemble(seed uint64) bool { return seed%2 == 1 }

var graceful = &Pattern{
	Name: "graceful",
	Summary: "Real processes are restarted gracefully: in turn and in the middle of their work, " +
		"all of a role at once, or while ZooKeeper or their servers are away.",
	Needs: []Need{{"", func(s *System) bool { return s.Strong }}, needsDefaults, needsFaults, {"real processes with kills", func(s *System) bool {
		return len(s.processesOf(hasKills)) > 0
	}}},
	Share: always, Alone: &OwnRun{}, reach: unbounded, Draw: restartGracefully,
}

func hasKills(r Deployed) bool    { return r.HasKills }
func hasPrevious(r Deployed) bool { return r.HasPrevious }

// processesOf returns those of some roles, role by role.
func (s *System) processesOf(chosen func(Deployed) bool) (roles [][]fault.Who) {
	for _, r := range s.Deployed {
		if chosen(r) {
			roles = append(roles, r.Processes)
		}
	}
	return roles
}

// mostRestarts bounds the cost of a run. It never ends a roll inside a role.
const mostRestarts = 6

func restartGracefully(d *Draft) {
	// An upgrade restarts processes too, so it takes the place of the runs that only roll.
	if rolls := d.Turn%4 == 1 || d.Turn%8 == 4; rolls && len(d.processesOf(hasPrevious)) > 0 {
		return
	}
	p, roles := newDeployer(d), rotated(d.processesOf(hasKills), d.Turn+d.Turn/4)
	p.surges = d.Turn%4 == 1 || d.Turn%8 == 3 || d.Turn%8 == 4
	switch d.Turn % 4 {
	case 2:
		for _, role := range roles[:min(2, len(roles))] {
			p.stopWhileAway(rng.Pick(p.key("away"), role...))
		}
	case 3:
		p.together(fault.Graceful, roles[0])
		p.roll(fault.Graceful, p.firstRoles(rotated(roles, 1)), fault.LeaderLast)
	default:
		p.roll(fault.Graceful, p.firstRoles(roles), rng.Pick(p.key("order"), "", fault.LeaderFirst))
	}
	p.finish()
}

func rotated[T any](all []T, by uint64) []T {
	n := by % uint64(len(all))
	return slices.Concat(all[n:], all[:n])
}

// deployer adds the steps of a deploy, one after the other.
type deployer struct {
	*Draft
	at    clock.Span // when the next step is expected
	pause clock.Span // that it waits after the one before is over
	draws uint64

	surges bool // its rolls start the next instance first, where the role allows that
}

// newDeployer lets the programs do some work first.
func newDeployer(d *Draft) *deployer {
	p := &deployer{Draft: d}
	earliest := max(d.Menu.From, min(2*time.Second, d.Menu.Until/2))
	p.at = p.span(earliest, max(earliest, min(earliest*3/2, d.Menu.Until)))
	return p
}

// key returns another one each time.
func (p *deployer) key(purpose string) rng.Key {
	p.draws++
	return p.Key.Of(purpose).Int(p.draws)
}

func (p *deployer) span(least, most time.Duration) clock.Span {
	return drawer{p.Menu, p.key("span")}.span("", least, most)
}

// stay makes the next step wait for the earlier ones, and then for some time.
func (p *deployer) stay(least, most time.Duration) {
	pause := p.span(least, most)
	p.at, p.pause = p.at+pause, p.pause+pause
}

func (p *deployer) step(c fault.Clause) {
	c.At, c.After, p.pause = p.at, p.pause, 0
	p.Add(c)
}

// firstRoles returns the processes of as many roles as a run has room for, each role in a random order.
func (p *deployer) firstRoles(roles [][]fault.Who) (all []fault.Who) {
	for _, role := range roles {
		if len(all) == 0 || len(all)+len(role) <= mostRestarts {
			all = append(all, rotated(role, p.key("first").Uint64())...)
		}
	}
	return all
}

// roll restarts processes one by one.
func (p *deployer) roll(kind fault.Kind, processes []fault.Who, order string) {
	for i, who := range processes {
		c := p.atWork(fault.Clause{Kind: kind, Who: who})
		if order == fault.LeaderLast || i == 0 {
			c.Order = order
		}
		if p.surges && p.maySurge(who) {
			c.Surge, c.For = true, p.span(500*time.Millisecond, 4*time.Second)
		}
		p.step(c)
		p.at += c.For
		p.stay(300*time.Millisecond, 1200*time.Millisecond)
	}
}

// maySurge takes a server for dialed unless a run has shown that it is not.
func (p *deployer) maySurge(who fault.Who) bool {
	isDialed := func(who fault.Who) bool {
		if p.Seen == nil {
			return who.Process() < 0
		}
		return slices.Contains(p.Seen.Dialed, who.Process())
	}
	return slices.ContainsFunc(p.Deployed, func(r Deployed) bool {
		return slices.Contains(r.Processes, who) && r.Surges(slices.ContainsFunc(r.Processes, isDialed))
	})
}

// together restarts processes at once.
func (p *deployer) together(kind fault.Kind, processes []fault.Who) {
	down := p.span(100*time.Millisecond, time.Second)
	for _, who := range processes {
		p.step(fault.Clause{Kind: kind, Who: who, For: down})
	}
	p.at += down
	p.stay(time.Second, 2*time.Second)
}

// atWork aims a step at what its process does: a lock, a class of requests as for a kill, or else a message.
func (p *deployer) atWork(c fault.Clause) fault.Clause {
	key := p.key("work")
	c.On, c.Nth = rng.Pick(key.Of("message"), fault.OnUnusual, fault.OnUnusual, fault.OnReceiving, fault.OnSending), 1+int(key.Of("nth").Below(2))
	if c.On != fault.OnSending || key.Of("later").Chance(1, 2) { // a message takes up to 2 ms to arrive
		c.Extra = anyScale(key.Of("delay"), 3*time.Millisecond, 48*time.Millisecond)
	}
	if !p.hasActivity() || c.Who.Kind != fault.Client(1).Kind {
		return c
	}
	aimed := c
	aimed.On, aimed.Request, aimed.Nth = fault.OnAcquire, "", 1
	if p.Seen.Activity.Has(fault.OnAcquire) && key.Of("lock").Chance(1, 2) {
		return aimed
	}
	aimed.On, aimed.Request = fault.OnRequest, p.Seen.Activity.SteadyWrite(c.Who.Index, key.Of("class"))
	if p.UsesZooKeeper && aimed.Request != "" && aimed.Validate() == nil && key.Of("write").Chance(3, 4) {
		return aimed
	}
	return c
}

// stopWhileAway stops a process that cannot reach ZooKeeper, or its servers. It starts again when they are back.
func (p *deployer) stopWhileAway(who fault.Who) {
	away := p.separation(who, p.span(min(p.Menu.Session/2, 3*time.Second), min(2*p.Menu.Session, 8*time.Second)))
	if p.UsesZooKeeper && p.has(fault.Kill) && p.key("ensemble").Chance(1, 2) {
		away.Kind, away.Who = fault.Kill, fault.Servers()
	}
	if p.Servers+p.Clients > 1 {
		p.Add(away)
	}
	p.at, p.pause = p.at+p.span(time.Millisecond, time.Duration(away.For)/2), 0
	p.step(fault.Clause{Kind: fault.Graceful, Who: who, For: away.For})
	p.at += away.For
	p.stay(time.Second, 2*time.Second)
}

// separation returns the fault that keeps a process from the servers from now on.
func (p *deployer) separation(who fault.Who, length clock.Span) fault.Clause {
	if who.Kind == fault.Client(1).Kind {
		return fault.Clause{Kind: fault.Cut, Who: who, At: p.at, For: length}
	}
	return fault.Clause{Kind: fault.Isolate, Who: who, At: p.at, For: length}
}

// finish leaves time for work after the last step. A run goes on by itself if the steps take longer.
func (p *deployer) finish() { p.Duration = max(p.Duration, p.at+clock.Span(time.Second)) }
