package patterns

import (
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/internal/lib/rng"
	"github.com/zoobreak/zoobreak/sim/fault"
)

// These patterns aim at the steps of a recipe. A plan applies one caveat to many steps, because caveats hide each other: an
// expiry removes the node that a lost reply has left behind. So the first six rows divide all seeds among themselves.

const (
	// classesPerPlan is for how many classes of requests a run has the time. Turns deal out those of a larger program.
	classesPerPlan = 16
	// firstTurns of a pattern are systematic and dense. Later ones vary more, for programs that do not survive a dense plan.
	firstTurns = 4
)

var needsRecipe = []Need{needsZooKeeper, needsDefaults, needsClients}

var lateHolder = &Pattern{
	Name: "late-holder",
	Summary: "Late in its term, a holder or leader is cut off, expired or disconnected; or it is isolated between a read and a write. " +
		"Requests are delayed a little.",
	Needs: needsRecipe,
	Share: oneIn(5),
	Draw:  aimAtHolder,
}

func aimAtHolder(d *Draft) {
	d.spareSessions()
	on := func(event string, nth int, kind fault.Kind) { d.Add(d.drawer().caveat(kind, event, nth)) }
	nth := 1
	if d.Turn >= firstTurns {
		nth = d.drawer().nth(4)
	}
	switch d.Turn % 4 {
	case 0:
		on(fault.OnHolding, nth, fault.Cut)
	case 1:
		on(fault.OnRead, nth, fault.Isolate)
		on(fault.OnHolding, nth, fault.Cut)
	case 2:
		on(fault.OnAcquire, nth, fault.Cut) // for work that takes less than the estimate of a term
		on(fault.OnHolding, nth+1, fault.Expire)
	case 3:
		on(fault.OnHolding, nth, fault.Reset)
		on(fault.OnRead, nth+3, fault.Isolate)
	}
	d.delayRequests(d.Menu.Session / 20) // so that the run also tests a recipe in which nothing is held
}

var lostReplies = &Pattern{
	Name:    "lost-replies",
	Summary: "A request of each class takes effect, and its reply is lost. Some turns begin after the program's set-up.",
	Needs:   needsRecipe,
	Share:   oneIn(4),
	Unless:  lateHolder,
	Draw:    func(d *Draft) { d.loseEach(fault.OnReplying) },
}

var lostRequests = &Pattern{
	Name:    "lost-requests",
	Summary: "A request of each class is lost, in the same way.",
	Needs:   needsRecipe,
	Share:   oneIn(6),
	Unless:  lostReplies,
	Draw:    func(d *Draft) { d.loseEach(fault.OnRequest) },
}

// loseEach resets a connection at a request of each class. Sometimes it also loses the next of that class, which may be the retry.
func (d *Draft) loseEach(event string) {
	d.spareSessions()
	faults := d.atClasses(fault.Reset, event, 1)
	if d.Turn%firstTurns >= 2 && (d.Turn < firstTurns || d.Key.Of("after set-up").Chance(1, 2)) {
		faults = d.resetsAfterSetUp(event)
	}
	for _, c := range faults {
		d.Add(c)
		if d.Key.Of("again").Of(c.Request).Chance(1, 4) {
			c.Nth++
			d.Add(c)
		}
	}
}

// resetsAfterSetUp leaves a program's first requests alone. A library may send dozens before its first real work, and
// ZooKeeper's Java client needs over a second after each reset, so those resets alone can use up a run.
func (d *Draft) resetsAfterSetUp(event string) (all []fault.Clause) {
	classes, room := allClasses, uint64(4*classesPerPlan)
	if event == fault.OnReplying { // for a read, a lost reply is only a lost request
		classes, room = writingClasses, 2*classesPerPlan
	}
	h := d.deal(classes, room, d.Turn)
	for class := h.first; class < h.end; class++ {
		own := drawer{d.Menu, d.Key.Int(class)}
		c := own.caveat(fault.Reset, event, 1)
		c.Request, c.At = classes.selector(int(class)+1), own.instant(d.Usual/20, d.Usual/2)
		all = append(all, c)
	}
	return all
}

var expiriesInTurn = &Pattern{
	Name:    "expiries-in-turn",
	Summary: "The session of each client expires, one after the other, and then all at once. Every second time, so does that of each new holder.",
	Needs:   needsRecipe,
	Share:   oneIn(5),
	Unless:  lostRequests,
	Draw:    expireInTurn,
}

// expireInTurn leaves no client that could stand in for those that never recover from an expiry.
func expireInTurn(d *Draft) {
	d.spareSessions()
	start := time.Duration(d.drawer().span("start", d.Menu.Until/4, d.Menu.Until/2))
	gap := (max(0, d.Menu.Until-start) / time.Duration(max(1, d.Clients-1))).Truncate(time.Millisecond)
	first := int(d.Key.Of("first").Below(uint64(d.Clients)))
	for i := range d.Clients {
		who := fault.Client(1 + (first+i)%d.Clients)
		d.Add(fault.Clause{Kind: fault.Expire, Who: who, At: clock.Span(start + time.Duration(i)*gap)})
		if d.Turn%2 == 0 { // a holder handles its expiry in other code than a waiter does
			d.Add(d.drawer().caveat(fault.Expire, fault.OnHolding, i+1))
		}
	}
	// The others expire again with the last. Nobody then sees them leave, and so nobody repairs what they have lost.
	last := clock.Span(start + time.Duration(d.Clients-1)*gap)
	for i := range d.Clients - 1 {
		d.Add(fault.Clause{Kind: fault.Expire, Who: fault.Client(1 + (first+i)%d.Clients), At: last})
	}
}

// ExpiryAfterRequests names the pattern under which shrinking may invent an expiry.
const ExpiryAfterRequests = "expiry-after-requests"

var expiryAfterRequests = &Pattern{
	Name: ExpiryAfterRequests,
	Summary: "A session expires just after a request, for every second class. Half of the time the connection breaks at once. " +
		"Later, each client's session expires several times while it recovers from the last expiry.",
	Needs:  needsRecipe,
	Share:  oneIn(2),
	Unless: expiriesInTurn,
	Draw:   expireAfterRequests,
}

// expireAfterRequests often breaks the connection with the reply. A library then keeps the next request for a new session, and
// its caller gets no error.
func expireAfterRequests(d *Draft) {
	for _, c := range d.atClasses(fault.Expire, fault.OnReply, 2) {
		d.Add(c)
		if d.Key.Of("unnoticed").Of(c.Request).Chance(1, 2) {
			c.Kind = fault.Reset
			d.Add(c)
		}
	}
	for client := 1; client <= d.Clients; client++ {
		d.Add(drawer{d.Menu, d.Key.Of("recovery").Int(uint64(client))}.expireInRecovery(fault.Client(client))...)
	}
}

// expireInRecovery ends a client's session, and each of the next ones after a few replies. It goes by client, because the
// busiest process takes all the first classes, and a quiet one sends its requests only when it has a new session.
func (d drawer) expireInRecovery(client fault.Who) []fault.Clause {
	const sessions = 3
	c := fault.Clause{Kind: fault.Expire, Who: client, At: d.instant(d.Until/3, d.Until*2/3)}
	all := []fault.Clause{c}
	c.On = fault.OnReply
	for i := range uint64(sessions) {
		c.Nth += drawer{d.Menu, d.key.Int(i)}.nth(6)
		all = append(all, c)
	}
	return all
}

var cutAtRequests = &Pattern{
	Name:    "cut-at-requests",
	Summary: "A client is cut off at a request for longer than its session, for every fourth class.",
	Needs:   needsRecipe,
	Share:   always,
	Unless:  expiryAfterRequests,
	Draw: func(d *Draft) {
		d.Add(d.atClasses(fault.Cut, rng.Pick(d.Key.Of("on"), fault.OnRequest, fault.OnReply), 4)...)
	},
}

var middleWaiter = &Pattern{
	Name:    "middle-waiter",
	Summary: "A waiter that has another behind it is expired, cut off or disconnected.",
	Needs:   needsRecipe,
	Share:   oneIn(2),
	Unless:  lostRequests,
	Draw:    aimAtWaiter,
}

// aimAtWaiter prefers expiries, because only those remove a waiter before a short term ahead of it is over.
func aimAtWaiter(d *Draft) {
	kind := []fault.Kind{fault.Expire, fault.Cut, fault.Expire, fault.Reset}[d.Turn%4]
	d.Add(d.drawer().caveat(kind, fault.OnWaiting, 1))
	d.Add(d.drawer().caveat(fault.Expire, fault.OnWaiting, 1+d.drawer().nth(4)))
}

func (d *Draft) delayRequests(longest time.Duration) {
	for _, c := range d.atClasses(fault.Cut, fault.OnRequest, 1) {
		c.For = drawer{d.Menu, d.Key.Of(c.Request)}.span("delay", d.Menu.Session/100, longest)
		d.Add(c)
	}
}

var writesInDoubt = &Pattern{
	Name:    "writes-in-doubt",
	Summary: "Connections are reset while a write waits for slow disks, so its client can reconnect and read before it commits.",
	Needs:   needsRecipe,
	Share:   oneIn(4),
	Unless:  lateHolder,
	Draw:    doubtWrites,
}

// doubtWrites resets all clients, because a sync does not say whose write it is for.
func doubtWrites(d *Draft) {
	for i := range uint64(3) {
		own := drawer{d.Menu, d.Key.Int(i)}
		at, delay := own.at(), own.span("delay", d.Menu.Session/8, d.Menu.Session/4)
		d.Add(fault.Clause{Kind: fault.SlowDisk, Who: fault.Servers(), At: at, For: delay, Extra: delay})
		for client := 1; client <= d.Clients; client++ {
			d.Add(fault.Clause{Kind: fault.Reset, Who: fault.Client(client), At: at, On: fault.OnUnsynced, Of: fault.Leader(), Nth: 1})
		}
	}
}

// atClasses returns a fault for every stride-th class of requests. Consecutive turns take the other classes. A class alternates
// between its first request, which may be its only one, and a later one, which meets a recipe that is under way.
func (d *Draft) atClasses(kind fault.Kind, event string, stride uint64) (all []fault.Clause) {
	room, oneIn := uint64(classesPerPlan), uint64(1)
	if d.Turn >= firstTurns {
		oneIn = rng.Pick[uint64](d.Key.Of("density"), 1, 1, 2, 3)
		room *= oneIn // a sparse plan has room for the classes of a large program
	} else if kind == fault.Reset {
		room *= 2 // a service spends its first classes on its set-up, and a reset costs it little time
	}
	h := d.deal(allClasses, room, d.Turn/stride)
	for class := h.first + d.Turn%stride; class < h.end; class += stride {
		own := drawer{d.Menu, d.Key.Int(class)}
		if !own.key.Of("chosen").Chance(1, oneIn) {
			continue
		}
		c := own.caveat(kind, event, 1)
		c.Request = allClasses.selector(int(class) + 1)
		switch first := (class/stride+h.round)%2 == 0; {
		case first:
		case own.key.Of("timed").Chance(1, 3):
			c.At = own.at()
		default:
			c.Nth += own.nth(4)
		}
		all = append(all, c)
	}
	return all
}

// caveat returns a fault of the client that has an event. A partition lasts until the session has expired, another client has
// taken over, and the first has had the time to notice.
func (d drawer) caveat(kind fault.Kind, event string, nth int) fault.Clause {
	c := fault.Clause{Kind: kind, Who: fault.It(), On: event, Nth: nth}
	if kind == fault.Cut || kind == fault.Isolate {
		c.For, c.Scaled = d.span("for", d.Session*3/2+time.Second, d.Session*7/4+time.Second), true
	}
	return c
}

// spareSessions removes the basic faults that are long enough to end a session, or to keep the servers from ending one.
// Half of the later turns keep them, so that the pattern meets them too.
func (d *Draft) spareSessions() {
	if d.Turn < firstTurns || d.Key.Of("calm").Chance(1, 2) {
		d.Remove(func(c fault.Clause) bool { return basic.drew(c) && time.Duration(c.For) > d.Menu.Session/4 })
	}
}
