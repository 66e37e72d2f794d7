package patterns

import (
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// An episode is a fault that forces a recovery, and further faults that wait for the steps of that recovery. A recovery
// is over in milliseconds, so a fault at a drawn time hardly ever meets one. All lengths are multiples of the cluster's
// timeout, and nothing depends on its protocol.

var storm = &Pattern{
	Name:    "storm",
	Summary: "A series of episodes replaces the basic faults.",
	Needs:   []Need{needsCluster, needsDefaults, needsTargets},
	Share:   oneIn(3),
	Draw: func(d *Draft) {
		before := len(d.Faults)
		d.addEpisodes(episodesPerStorm, clock.Span(d.Menu.From))
		if len(d.Faults) > before {
			d.Remove(basic.drew) // they last for seconds, in which little would recover
		}
	},
}

// episodesPerStorm is more than fit into a default duration.
const episodesPerStorm = 8

var oneEpisode = &Pattern{
	Name:    "episode",
	Summary: "One episode, in the first half of the run.",
	Needs:   []Need{needsCluster, needsTargets},
	Share:   oneIn(2),
	Unless:  storm,
	Draw: func(d *Draft) {
		d.addEpisodes(1, d.drawer().span("at", d.Menu.From, (d.Menu.From+d.Menu.Until)/2))
	},
}

// addEpisodes adds up to so many episodes, one after the other. They avoid the outages, during which nothing would recover.
func (d *Draft) addEpisodes(most uint64, at clock.Span) {
	for i := range most {
		at = firstGap(at, clock.Span(d.Menu.Session), d.outages)
		if at > clock.Span(d.Menu.Until) {
			return
		}
		e := d.episode(d.Key.Int(i), at)
		name, faults, end := e.draw()
		d.AddVariant(name, d.possible(faults...)...)
		at = end + e.rest()
	}
}

// firstGap returns the first time from at on that is in no outage, and has the margin before the next one.
func firstGap(at, margin clock.Span, outages []fault.Clause) clock.Span {
	for {
		i := slices.IndexFunc(outages, func(o fault.Clause) bool { return o.At-margin < at && at < o.At+o.For })
		if i < 0 {
			return at
		}
		at = outages[i].At + outages[i].For
	}
}

// possible leaves out the faults for which the fault set has no kind, no trigger or no time.
func (s *System) possible(faults ...fault.Clause) []fault.Clause {
	return slices.DeleteFunc(faults, func(f fault.Clause) bool { return f.At > clock.Span(s.Menu.Until) || f.Validate() != nil })
}

// step orders two faults. Each selects its target among the servers that the one before has left.
const step = clock.Span(time.Millisecond)

// episode draws the faults of one episode.
type episode struct {
	drawer
	start   clock.Span
	servers []int // of one role, in a random order
}

func (s *System) episode(key rng.Key, start clock.Span) episode {
	var weighted [][]int // a role is as likely as it is large
	for _, role := range s.Roles {
		weighted = append(weighted, slices.Repeat([][]int{role.Servers}, len(role.Servers))...)
	}
	servers := slices.Clone(rng.Pick(key.Of("role"), weighted...))
	for i := range servers {
		j := i + int(key.Of("order").Int(uint64(i)).Below(uint64(len(servers)-i)))
		servers[i], servers[j] = servers[j], servers[i]
	}
	return episode{drawer{s.Menu, key}, start, servers}
}

// rest draws the time until the next episode. Nothing serves in place of a lone server, so clients need longer to write what
// the next crash can lose.
func (e episode) rest() clock.Span {
	if len(e.servers) == 1 {
		return e.timeouts("rest", 0.5, 2)
	}
	return e.timeouts("rest", 0.1, 0.5)
}

// episodeKind is a variant of the patterns storm and episode.
type episodeKind struct {
	name   string
	weight int
	needs  []Need // of the role that the episode hits
	// draw returns the faults, and when the cluster can be expected to work again.
	draw    func(episode) (faults []fault.Clause, end clock.Span)
	summary string
}

var needsSyncs = Need{"disks", func(s *System) bool { return slices.Contains(s.Menu.Events, fault.OnUnsynced) }}

var episodeKinds = []episodeKind{
	{"crash-loop", 2, nil, episode.crashLoop,
		"One server or all crash, often during a sync. " +
			"Then a crash hits one of the first disk calls, syncs or messages after the restart."},
	{"failover", 2, []Need{needsServers(2)}, episode.failover,
		"The leader leaves, often with clients. Its successor fails at its election, or at one of its first syncs or messages."},
	{"comeback", 2, []Need{needsServers(2)}, episode.comeback,
		"A leader with uncommitted writes returns and catches up. " +
			"Then its successor and its rivals fail, so that it is likely to lead again."},
	{"stale-comeback", 2, []Need{needsServers(2)}, episode.staleComeback,
		"The same, but it has no time to catch up, and so must not win."},
	{"catch-up", 1, []Need{needsServers(2)}, episode.catchUp,
		"A follower returns after a crash. " +
			"Then the leader and other followers fail, so that it is likely to lead, and clients read its data."},
	{"short-reign", 1, []Need{needsServers(2), needsSyncs}, episode.shortReign,
		"A deposed leader collects writes. Its successor fails after one or two, so the longer log is the older one."},
	{"late-retry", 2, []Need{needsClients, needsKind(fault.Cut)}, episode.lateRetry,
		"A client misses a reply. All servers restart before its retry arrives."},
	{"unsynced-quorum", 2, []Need{needsServers(2), needsKind(fault.SlowDisk), needsKind(fault.PowerLoss)}, episode.unsyncedQuorum,
		"The leader has only the followers that it needs. Power fails inside a slow sync of one, and the leader stays away."},
	{"rival-candidates", 2, []Need{needsServers(3), needsKind(fault.Cut)}, episode.rivalCandidates,
		"An election begins while two servers cannot reach each other. A third restarts as soon as one of them has won."},
}

// draw prefers a kind whose faults all begin in time, because the last is often the one that matters.
func (e episode) draw() (name string, faults []fault.Clause, end clock.Span) {
	const attempts = 4
	for i := range uint64(attempts) {
		kind := rng.Pick(e.key.Of("episode").Int(i), e.choices()...)
		name = kind.name
		faults, end = kind.draw(e)
		if !slices.ContainsFunc(faults, func(f fault.Clause) bool { return f.At > clock.Span(e.Until) }) {
			break
		}
	}
	return name, faults, end
}

// choices returns the kinds whose needs the role meets, each as often as its weight.
func (e episode) choices() (all []episodeKind) {
	role := &System{Menu: e.Menu, Servers: len(e.servers), Clients: e.Clients, GuestClients: true}
	for _, kind := range episodeKinds {
		if role.meets(kind.needs) {
			all = append(all, slices.Repeat([]episodeKind{kind}, kind.weight)...)
		}
	}
	return all
}

// failover takes the leader away, and then its successor at one of its first steps. The first leader is back before the
// second, so the next election is between servers whose logs have diverged. Its winner may be hit too.
func (e episode) failover() (faults []fault.Clause, end clock.Span) {
	at := e.start
	if e.key.Of("lagging").Chance(1, 4) {
		faults = append(faults, e.part("lagging").fault(fault.Follower(), at, e.timeouts("lag", 0.3, 1), fault.Kill, fault.Isolate))
		at += e.timeouts("behind", 0.05, 0.3)
	}
	first := e.part("first").fault(fault.Leader(), at, e.timeouts("away", 1, 2.5), fault.Isolate, fault.Isolate, fault.Isolate, fault.Kill, fault.PowerLoss)
	if first.Kind == fault.Isolate && e.Clients > 0 && e.key.Of("with clients").Chance(3, 4) {
		first.Who = fault.LeaderAndClients() // so that it accepts writes which it cannot commit
	}
	faults, end = append(faults, first, e.part("second").hitNewLeader(at)), at+first.For
	if e.key.Of("again").Chance(1, 2) {
		faults, end = append(faults, e.part("third").hitNewLeader(end)), end+clock.Span(e.Session)
	}
	return faults, end + clock.Span(e.Session)
}

// depose isolates the leader, with some clients if there are any, so that it accepts writes which it cannot commit.
func (e episode) depose(lasts clock.Span) fault.Clause {
	c := e.fault(fault.Leader(), e.start, lasts, fault.Isolate)
	if e.Clients > 0 {
		c.Who = fault.LeaderAndClients()
	}
	return c
}

// shortReign lets a deposed leader collect writes, while its successor commits only one or two. The election at its return
// must prefer the newer log to the longer one.
func (e episode) shortReign() (faults []fault.Clause, end clock.Span) {
	deposed := e.depose(e.timeouts("away", 1.7, 3))
	successor := e.part("successor").fault(fault.It(), e.start, deposed.For+clock.Span(e.Session)/2, fault.Kill, fault.PowerLoss, fault.Isolate)
	successor.On, successor.Of, successor.Nth = fault.OnUnsynced, fault.NewLeader(), int(e.key.Of("nth").Between(3, 4))
	return []fault.Clause{deposed, successor}, e.start + successor.For + clock.Span(e.Session)
}

// lateRetry restarts all servers between a call and its retry.
func (e episode) lateRetry() (faults []fault.Clause, end clock.Span) {
	crash := e.part("crash").restartAll(e.start + e.timeouts("after", 0.5, 1))
	return []fault.Clause{e.withholdReply(e.start, crash.At), crash}, crash.At + clock.Span(e.Session)
}

// withholdReply cuts a client off at its next reply, and so delays its retry. Other clients go on writing.
func (d drawer) withholdReply(from, until clock.Span) fault.Clause {
	cut := d.fault(d.client(), from, until-from, fault.Cut)
	cut.On, cut.Nth = fault.OnReplying, 1
	return cut
}

var replyBeforeCrash = &Pattern{
	Name:    "reply-before-crash",
	Summary: "Before half of the crashes of all servers in a blackout or an episode, a client misses a reply.",
	Needs:   []Need{needsCluster, needsClients, needsKind(fault.Cut)},
	Share:   always,
	Draw:    withholdReplies,
}

// withholdReplies makes the servers recognize a retry from what they have persisted.
func withholdReplies(d *Draft) {
	var all []fault.Clause
	for _, f := range d.faultsOf(blackout, storm, oneEpisode) {
		r := drawer{d.Menu, d.Key.Int(uint64(f.At))}
		from := f.At - r.timeouts("before", 0.4, 0.9)
		if f.Who == fault.Servers() && isCrash(f) && from >= clock.Span(r.From) && r.key.Chance(1, 2) {
			all = append(all, r.withholdReply(from, f.At))
		}
	}
	d.Add(d.possible(slices.Compact(all)...)...)
}

// hitNewLeader draws a fault at the election of the next leader, or at one of its first syncs or messages.
func (e episode) hitNewLeader(at clock.Span) fault.Clause {
	c := e.fault(fault.It(), at, e.timeouts("for", 1.5, 3), fault.Isolate, fault.Isolate, fault.OneWay, fault.Kill, fault.PowerLoss, fault.Pause)
	if c.Kind == fault.PowerLoss && e.key.Of("all").Chance(1, 2) {
		c.Who, c.For = fault.Servers(), e.timeouts("for", 0.02, 0.3)
	}
	c.On, c.Of = e.trigger(fault.OnEstablished, fault.OnUnsynced, fault.OnNetWrite, fault.OnNetWrite), fault.NewLeader()
	switch c.On {
	case fault.OnEstablished:
		c.Nth = 1
	case fault.OnUnsynced:
		c.Nth = int(e.key.Of("nth").Between(1, 4))
	default:
		c.Nth = int(e.key.Of("nth").Between(1, 16))
	}
	return c
}

// crashLoop crashes one server or all, mostly during a sync, and again while they recover from that.
func (e episode) crashLoop() (faults []fault.Clause, end clock.Span) {
	one := fault.Server(e.servers[0])
	who := rng.Pick(e.key.Of("who"), one, fault.Servers(), fault.Servers())
	first := e.part("first").fault(who, e.start, e.timeouts("down", 0.02, 0.5), fault.PowerLoss, fault.PowerLoss, fault.PowerLoss, fault.Kill)
	switch when := e.key.Of("when").Below(5); {
	case when < 2 && slices.Contains(e.Kinds, fault.SlowDisk): // every server is then in a sync, and of a larger write than usual
		slow := e.fault(who, e.start, e.timeouts("slow", 0.2, 0.5), fault.SlowDisk)
		slow.Extra = e.timeouts("extra", 0.1, 0.3)
		faults, first.At = append(faults, slow), slow.At+slow.For
	case when < 4 && slices.Contains(e.Events, fault.OnUnsynced):
		first.On, first.Of, first.Nth = fault.OnUnsynced, one, e.nth(4)
	}
	faults = append(faults, first)
	for i := range 1 + e.key.Of("count").Below(2) {
		faults = append(faults, e.part("again").numbered(i).hitRestarted())
	}
	return faults, first.At + first.For + clock.Span(e.Session)
}

// hitRestarted draws a crash at one of the first disk calls, syncs or messages of a server that has restarted. It may hit
// the leader instead, from which that server is catching up.
func (e episode) hitRestarted() fault.Clause {
	targets := []fault.Who{fault.It(), fault.It(), fault.It(), fault.Servers()}
	if len(e.servers) > 1 {
		targets = append(targets, fault.Leader())
	}
	c := e.fault(rng.Pick(e.key.Of("who"), targets...), e.start, e.timeouts("down", 0.02, 0.5), fault.PowerLoss, fault.PowerLoss, fault.Kill)
	c.On, c.Of, c.Nth = e.trigger(fault.OnDiskCall, fault.OnUnsynced, fault.OnNetWrite), fault.Restarted(), e.nth(6)
	if c.On == fault.OnDiskCall {
		c.Nth = e.nth(9) // a database makes hundreds while it starts
	}
	return c
}

// unsyncedQuorum leaves the leader only the followers that it needs, and slows the disk of one. Power fails inside that
// follower's sync, and the leader stays away. A write that was acknowledged before the sync ended is then lost.
func (e episode) unsyncedQuorum() (faults []fault.Clause, end clock.Span) {
	at, window := e.start, e.timeouts("window", 0.1, 0.5)
	for range (len(e.servers) - 1) / 2 {
		faults, at = append(faults, e.part("spare").fault(fault.Follower(), at, window, fault.Kill, fault.PowerLoss)), at+step
	}
	slow := e.fault(fault.Follower(), at, window, fault.SlowDisk)
	slow.Extra = e.timeouts("extra", 0.2, 0.6)
	leaves := e.part("leader").fault(fault.Leader(), at+window, e.timeouts("away", 1.5, 2.5), fault.PowerLoss, fault.Isolate)
	blackout := e.fault(fault.Servers(), leaves.At+step, e.timeouts("dark", 0.02, 0.2), fault.PowerLoss)
	return append(faults, slow, leaves, blackout), leaves.At + leaves.For
}

// rivalCandidates forces an election while two servers cannot reach each other, and restarts a third as soon as it has
// helped one of them win. The other may then ask it for the same vote.
func (e episode) rivalCandidates() (faults []fault.Clause, end clock.Span) {
	server := func(i int) fault.End { return fault.End{Kind: "server", Index: e.servers[i]} }
	cut := e.fault(fault.Between(server(0), server(1)), e.start, e.timeouts("cut", 1.5, 2.5), fault.Cut)
	election := e.part("election").restartAll(e.start)
	voter := e.part("voter").fault(fault.Server(e.servers[2]), e.start, e.timeouts("voter down", 0.01, 0.05), fault.Restart, fault.Restart, fault.PowerLoss)
	voter.On, voter.Of, voter.Nth = e.trigger(fault.OnEstablished), fault.NewLeader(), 1
	return []fault.Clause{cut, election, voter}, e.start + cut.For
}

// restartAll draws a brief crash of all servers. A power loss waits for a sync, so that it may tear a write too.
func (e episode) restartAll(at clock.Span) fault.Clause {
	c := e.fault(fault.Servers(), at, e.timeouts("down", 0.01, 0.1), fault.Restart, fault.Kill, fault.PowerLoss, fault.PowerLoss)
	if c.Kind == fault.PowerLoss && slices.Contains(e.Events, fault.OnUnsynced) {
		c.On, c.Of, c.Nth = fault.OnUnsynced, fault.Server(e.servers[0]), 1
	}
	return c
}

// part returns the episode with randomness of its own, for one of its faults.
func (e episode) part(purpose string) episode {
	e.key = e.key.Of(purpose)
	return e
}

func (e episode) numbered(i uint64) episode {
	e.key = e.key.Int(i)
	return e
}

// timeouts draws a length between two multiples of the cluster's timeout.
func (d drawer) timeouts(purpose string, lo, hi float64) clock.Span {
	return d.span(purpose, time.Duration(lo*float64(d.Session)), time.Duration(hi*float64(d.Session)))
}

// fault draws a fault of one of the kinds. It is invalid if the fault set has none of them.
func (d drawer) fault(who fault.Who, at, lasts clock.Span, kinds ...fault.Kind) fault.Clause {
	c := fault.Clause{Kind: pickAmong(d.key.Of("kind"), d.Kinds, kinds), Who: who, At: at}
	if info, _ := fault.Describe(c.Kind); info.Takes&fault.Time != 0 {
		c.For = lasts
	}
	return c
}

// trigger draws one of the events, or "" if the fault set has none of them.
func (d drawer) trigger(events ...string) string {
	return pickAmong(d.key.Of("on"), slices.Concat(d.Events, d.Points), events)
}

// pickAmong draws one of the wanted values that are offered, or else the zero value.
func pickAmong[T comparable](key rng.Key, offered, wanted []T) (picked T) {
	wanted = slices.DeleteFunc(slices.Clone(wanted), func(x T) bool { return !slices.Contains(offered, x) })
	if len(wanted) == 0 {
		return picked
	}
	return rng.Pick(key, wanted...)
}
