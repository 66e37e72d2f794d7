package aim

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// Trigger is an event at one server, or at any host if Server is 0.
type Trigger struct {
	Event  string
	Server int
}

// Counts says how often each trigger happened in a run without faults. Nothing is known of a trigger that it lacks.
type Counts map[Trigger]int

// Count is an entry of Counts, in a form that travels as JSON.
type Count struct {
	Trigger
	Times int
}

// CountsOf collects the entries.
func CountsOf(entries []Count) Counts {
	counts := Counts{}
	for _, c := range entries {
		counts[c.Trigger] = c.Times
	}
	return counts
}

// The events that depend on the programs. Those of clients are not counted by host, because a client that waits
// in one run takes over in another.
var (
	serverEvents = []string{fault.OnDiskCall, fault.OnNetWrite, fault.OnSyncPoint, fault.OnUnsynced}
	clientEvents = []string{fault.OnAcquire, fault.OnRead, fault.OnWatching, fault.OnAuthenticating}
)

// Triggers returns the triggers to count.
func Triggers(servers int, guestServers, guestClients bool) (all []Trigger) {
	if guestServers {
		all = append(all, Trigger{Event: fault.OnEstablished})
		for server := 1; server <= servers; server++ {
			for _, event := range serverEvents {
				all = append(all, Trigger{event, server})
			}
		}
	}
	if guestClients {
		for _, event := range clientEvents {
			all = append(all, Trigger{Event: event})
		}
	}
	return all
}

// World is what faults can be aimed at.
type World struct {
	Servers, Clients int
	From, Until      time.Duration // when faults begin
	Timeout          time.Duration // after which servers consider a peer dead
	GuestServers     bool
	MayLead          bool // a server may declare that it leads, even if none does without faults
	Counts           Counts
}

// DependsOnPrograms reports whether Aim needs Counts for these faults.
func (w World) DependsOnPrograms(faults []fault.Clause) bool {
	return slices.ContainsFunc(faults, func(c fault.Clause) bool {
		return slices.Contains(clientEvents, counted(c.On)) ||
			w.GuestServers && (c.On == fault.OnEstablished || slices.Contains(serverEvents, c.On) || namesLeader(c))
	})
}

// counted returns the event whose count shows whether this one can happen. Only a client with watches restores them.
func counted(event string) string {
	if event == fault.OnRewatching {
		return fault.OnWatching
	}
	return event
}

func needsLeader(kind string) bool {
	return kind == fault.Leader().Kind || kind == fault.Follower().Kind || kind == fault.NewLeader().Kind
}

func namesLeader(c fault.Clause) bool {
	return slices.ContainsFunc([]string{c.Who.Kind, c.Of.Kind, c.Who.Link.A.Kind, c.Who.Link.B.Kind}, needsLeader)
}

// Aim returns the faults with targets and triggers that exist, in order of time. A fault that has them is unchanged. Another
// gets a server in place of the leader, or a time in place of its trigger, or is left out if it means nothing without it.
func (w World) Aim(faults []fault.Clause, seed uint64) []fault.Clause {
	if w.never(Trigger{Event: fault.OnAcquire}) {
		faults = slices.DeleteFunc(slices.Clone(faults), func(c fault.Clause) bool { return c.UntilTakeover })
	}
	aimed, cast := []fault.Clause{}, standIns{}
	for i, c := range faults {
		key := rng.New(seed).Of("aim").Int(uint64(i))
		d := w.aimTrigger(w.aimTarget(c, &cast, key), key)
		if toItself := d.Who.Kind == "link" && d.Who.Link.A == d.Who.Link.B; d == c || !toItself && d.Validate() == nil {
			aimed = append(aimed, d)
		}
	}
	sorting.Stable(aimed, func(a, b fault.Clause) int { return cmp.Compare(a.At, b.At) })
	return aimed
}

func (w World) never(t Trigger) bool {
	n, known := w.Counts[t]
	return known && n == 0 && !(t.Event == fault.OnEstablished && w.MayLead)
}

func (w World) anyServer(key rng.Key) int { return 1 + int(key.Below(uint64(w.Servers))) }

// standIns are the servers that faults hit in place of a leader and its followers. Faults that are close in time may belong
// together, so they share a leader, and take the other servers in turn.
type standIns struct {
	leader    int
	followers int        // how many have been taken
	until     clock.Span // the time of the last fault that shares the leader
}

// aimTarget replaces the selectors that can select no server.
func (w World) aimTarget(c fault.Clause, cast *standIns, key rng.Key) fault.Clause {
	if c.Who == fault.Minority() && w.Servers < 3 {
		c.Who = fault.Server(w.anyServer(key.Of("leader")))
	}
	if !w.never(Trigger{Event: fault.OnEstablished}) || !namesLeader(c) {
		return c
	}
	if cast.leader == 0 || c.At > cast.until {
		*cast = standIns{leader: w.anyServer(key.Of("leader")), until: c.At + clock.Span(w.Timeout)}
	}
	if c.Of == fault.NewLeader() { // whichever server is active once the others have noticed a failure
		c.Of, c.At = fault.Who{}, max(c.At, min(c.At+clock.Span(w.Timeout), clock.Span(w.Until)))
	}
	replace := func(kind *string, index *int) {
		if !needsLeader(*kind) {
			return
		}
		server := cast.leader
		if *kind == fault.Follower().Kind {
			server = 1 + (cast.leader+cast.followers%max(1, w.Servers-1))%w.Servers
			cast.followers++
		}
		*kind, *index = fault.Server(server).Kind, server
	}
	replace(&c.Who.Kind, &c.Who.Index)
	replace(&c.Of.Kind, &c.Of.Index)
	replace(&c.Who.Link.A.Kind, &c.Who.Link.A.Index)
	replace(&c.Who.Link.B.Kind, &c.Who.Link.B.Index)
	return c
}

// aimTrigger makes a fault wait only for what happens.
func (w World) aimTrigger(c fault.Clause, key rng.Key) fault.Clause {
	if !slices.Contains(serverEvents, c.On) || c.Of.Kind == "client" || c.Who.Kind == "client" && c.AtCrashPoint() {
		if w.never(Trigger{Event: counted(c.On)}) {
			return w.timed(c, key)
		}
		return c
	}
	var able []int
	for server := 1; server <= w.Servers; server++ {
		if !w.never(Trigger{c.On, server}) {
			able = append(able, server)
		}
	}
	switch {
	case len(able) > 0:
	case c.Of == fault.Restarted(), c.Of == fault.Upgraded(): // the counts leave out what a server does while it starts
	case c.Of == fault.NewLeader():
		c.On, c.Nth = fault.OnEstablished, 1
	default:
		return w.timed(c, key)
	}
	if c.Of.Kind == "server" && !slices.Contains(able, c.Of.Index) {
		c.Of.Index = rng.Pick(key.Of("able"), able...)
	}
	if n := w.Counts[Trigger{c.On, c.Of.Index}]; n > 0 && c.Nth > n {
		c.Nth = 1 + (c.Nth-1)%n
	}
	return c
}

// timed returns the fault at a time, in place of its trigger.
func (w World) timed(c fault.Clause, key rng.Key) fault.Clause {
	if c.Who == fault.It() {
		c.Who = cmp.Or(c.Of, fault.Server(w.anyServer(key.Of("it"))))
		if slices.Contains(clientEvents, counted(c.On)) {
			c.Who = cmp.Or(c.Of, fault.Client(1+int(key.Of("it").Below(uint64(max(1, w.Clients))))))
		}
	}
	if c.At == 0 {
		c.At = clock.Span(time.Duration(key.Of("at").Between(w.From.Milliseconds(), max(w.From, w.Until).Milliseconds())) * time.Millisecond)
	}
	c.On, c.Of, c.Nth, c.Request = "", fault.Who{}, 0, ""
	return c
}
