package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Upgrade names the pattern whose runs start on the previous version.
const Upgrade = "upgrade"

// upgrade has a turn in each strong seed. Its variant for short seeds has the same name.
var upgrade = upgradeRow(always, true, upgradeRow(oneIn(7), false, nil))

func upgradeRow(share Share, strong bool, further *Pattern) *Pattern {
	return &Pattern{
		Name: Upgrade,
		Summary: "The run starts on the previous version, and deploys the new one. " +
			"Each strong seed has such a run, and one in 7 of the others.",
		Needs: []Need{{"", func(s *System) bool { return s.Strong == strong }}, needsFaults, {"`previous`", func(s *System) bool {
			return len(s.processesOf(hasPrevious)) > 0
		}}},
		Share: share, Alone: &OwnRun{}, Requested: true, Kinds: []fault.Kind{fault.Upgrade, fault.Rollback}, Draw: deployUpgrade, further: further,
	}
}

// upgrades take turns, so the first eight seeds have one each. Those at even places aim at ZooKeeper: see DeploysAtEnsemble.
var upgrades = []func(p *deployer, all []fault.Who){
	// New data meets old readers in the middle of their work, and then the old version alone.
	func(p *deployer, all []fault.Who) {
		p.roll(fault.Upgrade, all, fault.LeaderFirst)
		p.stay(time.Second, 2*time.Second)
		p.roll(fault.Rollback, all, "")
	},
	func(p *deployer, all []fault.Who) { p.upgradeWithoutOne(all, fault.Kill, 5*time.Second) },
	func(p *deployer, all []fault.Who) {
		p.loseReplies()
		p.roll(fault.Upgrade, all, fault.LeaderLast)
	},
	// A migration is interrupted, and runs again at the next start.
	func(p *deployer, all []fault.Who) {
		p.interruptMigration()
		p.together(fault.Upgrade, all)
		p.roll(fault.Graceful, all[:1], "")
	},
	// A canary runs for long and is rolled back. What the old version writes then must be migrated too.
	func(p *deployer, all []fault.Who) {
		p.roll(fault.Upgrade, all[:1], "")
		p.stay(10*time.Second, 15*time.Second)
		p.roll(fault.Rollback, all[:1], "")
		p.stay(time.Second, 2*time.Second)
		p.roll(fault.Upgrade, all, "")
	},
	func(p *deployer, all []fault.Who) {
		p.loseReplies()
		p.together(fault.Upgrade, all)
		p.together(fault.Rollback, all)
		p.together(fault.Upgrade, all)
	},
	func(p *deployer, all []fault.Who) {
		p.upgradeWithoutOne(all, rng.Pick(p.key("away"), fault.Cut, fault.Cut, fault.Kill), 10*time.Second)
	},
	func(p *deployer, all []fault.Who) {
		p.interruptMigration()
		p.roll(fault.Upgrade, all[:len(all)-1], fault.LeaderLast)
		p.stay(3*time.Second, 6*time.Second)
		p.roll(fault.Upgrade, all[len(all)-1:], "")
	},
}

// deployUpgrade lets each role go first in turn, since either a writer or its readers may be the first to change.
func deployUpgrade(d *Draft) {
	p, turns := newDeployer(d), uint64(len(upgrades))
	var all []fault.Who
	for _, role := range rotated(d.processesOf(hasPrevious), d.Turn+d.Turn/4+d.Turn/turns) {
		all = append(all, rotated(role, p.key("first").Uint64())...)
	}
	// Three of the first eight deploys surge. The later rounds take turns with the other five.
	p.surges = slices.Contains([]uint64{2, 4, 7}, d.Turn%turns) == (d.Turn/turns%2 == 0)
	upgrades[d.Turn%turns](p, all)
	if !d.Defaults && !d.Gate.Listed { // a Go test has asked for only the basic faults
		d.Remove(func(c fault.Clause) bool { return !c.Kind.IsGraceful() })
	}
	p.finish()
}

// mayKill reports whether all processes that have two versions may be killed.
func (p *deployer) mayKill() bool {
	return !slices.ContainsFunc(p.Deployed, func(r Deployed) bool { return r.HasPrevious && !r.HasKills })
}

// upgradeWithoutOne upgrades the others while the last process is away, so that they may believe that no old one is left.
// It comes back as the old version, and works for a while.
func (p *deployer) upgradeWithoutOne(all []fault.Who, how fault.Kind, length time.Duration) {
	last := len(all) - 1
	away := p.separation(all[last], p.span(length*9/10, length))
	if how == fault.Kill && p.mayKill() {
		away.Kind = fault.Kill
	}
	if last > 0 {
		p.Add(away)
	}
	p.at += p.span(10*time.Millisecond, 100*time.Millisecond)
	if last > 0 && p.UsesZooKeeper { // its session may be longer than its absence
		p.Add(fault.Clause{Kind: fault.Expire, Who: away.Who, At: p.at})
	}
	p.together(fault.Upgrade, all[:last])
	p.at = max(p.at, away.At+away.For) + p.span(3*time.Second, 4*time.Second)
	p.roll(fault.Upgrade, all[last:], "")
}

// inMigration returns a fault of the upgraded process that has an event for the nth time. Most migrate when they start.
func (p *deployer) inMigration(kind fault.Kind, on string, nth int) fault.Clause {
	return fault.Clause{Kind: kind, Who: fault.It(), At: p.at, On: on, Of: fault.Upgraded(), Nth: nth}
}

// loseReplies loses one reply to each class of writes, including a few that only a migration has. Where the protocol is not known,
// it breaks some of the first messages. Their distance is odd, because a migration often alternates between a read and a write.
func (p *deployer) loseReplies() {
	const unseenClasses, mostClasses, messages, distance = 4, 12, 5, 3
	if p.UsesZooKeeper && p.Seen != nil && writingClasses.count(p.Seen) > 0 {
		for class := range min(writingClasses.count(p.Seen)+unseenClasses, mostClasses) {
			c := p.inMigration(fault.Reset, fault.OnReplying, 1)
			c.Request = writingClasses.selector(class + 1)
			p.Add(c)
		}
		return
	}
	first := 1 + int(p.key("reply").Below(distance))
	for i := range messages {
		p.Add(p.inMigration(fault.Reset, fault.OnReceiving, first+i*distance))
	}
}

// interruptMigration kills upgraded processes early: at two of their first messages, and of their first changes to a disk.
func (p *deployer) interruptMigration() {
	if !p.mayKill() {
		p.loseReplies()
		return
	}
	events := []string{fault.OnSending}
	if slices.Contains(p.Menu.Points, fault.OnDiskCall) {
		events = append(events, fault.OnDiskCall)
	}
	for _, on := range events {
		first := 2 + int(p.key("first").Below(6))
		for _, nth := range []int{first, 2*first + 1 + int(p.key("second").Below(8))} {
			c := p.inMigration(fault.Kill, on, nth)
			c.For = p.span(100*time.Millisecond, 500*time.Millisecond)
			p.Add(c)
		}
	}
}
