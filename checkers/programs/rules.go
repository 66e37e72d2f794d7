package programs

import (
	"slices"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/declared"
	"github.com/zoobreak/zoobreak/checkers/internal/excuses"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
)

// The rules.
const (
	Stuck           = "program-stuck"
	BusyLoop        = "busy-loop"
	Recovers        = "client-recovers"
	Rests           = "client-rests"
	KeepsCredential = "credentials-kept"
	GoroutineLeak   = "goroutine-leak"
	ConnectionLeak  = "connection-leak"
	ViewConverges   = "view-converges"
	ViewExisted     = "view-existed"
	RegisteredOnce  = "registered-once"
	LeaderNotified  = "leader-notified"
	LeaderElected   = "leader-elected"
	LockGranted     = "lock-granted"
	GrantIsLive     = "grant-is-live"
	oneHolder       = "one-holder"
	holderNotified  = "holder-notified"
	permitFreed     = "permit-freed"

	barrierHolds  = "barrier-holds"
	barrierOpens  = "barrier-opens"
	itemProcessed = "item-processed"
	itemEnqueued  = "item-enqueued"
	itemOnce      = "item-once"
)

// The checkers.
const (
	hangsName        = "programs"
	loopsName        = "busy-loops"
	clientsName      = "clients"
	declarationsName = "declarations"
	waitersName      = "waiters"
	grantsName       = "grants"
	barriersName     = declared.BarrierChecker
	itemsName        = declared.ItemChecker
)

// The threats.
const (
	waited           = "waited for another client"
	reconnected      = declared.Reconnected
	reauthenticating = "client with credentials reconnected"
	viewedChanged    = "viewed node changed"
	registeredLost   = "session lost while registered"
	holderLost       = "node lost while holding"
	leaderLost       = declared.LeaderDeposed
	lostWhileWaiting = "session lost before a grant"
	waitedAtBarrier  = "waited for another party"
	faultWhileQueued = "fault while an item was queued"
)

func rule(id, checker string, severity checkers.Severity, threat, quote string) checkers.Rule {
	return checkers.Rule{ID: id, Checker: checker, Class: outcome.Bug, Severity: severity, Threat: threat, Quote: quote}
}

var rules = []checkers.Rule{
	rule(Stuck, hangsName, checkers.Progress, waited, "A program returns once the faults are over and it has been told to stop."),
	rule(BusyLoop, loopsName, checkers.Progress, reconnected, "A goroutine blocks or sleeps between two tries."),
	rule(Recovers, clientsName, checkers.Progress, reconnected, "Once the faults are over, a client that tries to connect gets a working session."),
	rule(Rests, clientsName, checkers.Progress, reconnected, "Once the faults are over, a client stops reconnecting and retrying."),
	rule(KeepsCredential, clientsName, checkers.Safety, reauthenticating, "A client that had credentials still has them after a reconnect."),
	rule(GoroutineLeak, clientsName, checkers.Progress, reconnected, "Goroutines do not pile up, and none stays blocked in a library that the program has closed."),
	rule(ConnectionLeak, clientsName, checkers.Progress, reconnected, "Open connections do not pile up."),
	rule(ViewConverges, declarationsName, checkers.Progress, viewedChanged, "Once the faults are over, a program's view of a node becomes the node's true state."),
	rule(ViewExisted, declarationsName, checkers.Safety, viewedChanged, "A view shows only data and children that the node has had."),
	rule(RegisteredOnce, declarationsName, checkers.Progress, registeredLost, "Once the faults are over, a registered program owns exactly one ephemeral node at its path."),
	rule(LeaderNotified, declarationsName, checkers.Progress, leaderLost, "A leader that has been deposed is notified within a bounded time."),
	rule(LeaderElected, waitersName, checkers.Progress, leaderLost, "Once the faults are over, an election that has a candidate gets a leader."),
	rule(LockGranted, waitersName, checkers.Progress, waited, "Once the faults are over, a lock that has waiters passes to one of them."),
	rule(permitFreed, waitersName, checkers.Progress, waited, "Once the faults are over, no node takes a permit of a semaphore unless its owner holds it or waits for it."),
	rule(GrantIsLive, grantsName, checkers.Safety, lostWhileWaiting, "A program does not get a lock, or become the leader, on a session or lease that has already ended."),
	rule(oneHolder, grantsName, checkers.Safety, lostWhileWaiting, "While a holder or a leader has its session or lease, no other program takes its place."),
	rule(holderNotified, grantsName, checkers.Progress, holderLost, "A running holder without a fencing token gives up its lock when its session or lease has run out."),
	rule(barrierHolds, barriersName, checkers.Safety, waitedAtBarrier, "No party passes a barrier before all have arrived, or leaves it while another is at work."),
	rule(barrierOpens, barriersName, checkers.Progress, waitedAtBarrier, "Once the faults are over and all parties have arrived, each passes the barrier."),
	rule(itemProcessed, itemsName, checkers.Progress, faultWhileQueued, "Once the faults are over, each item whose put was acknowledged is processed."),
	rule(itemEnqueued, itemsName, checkers.Safety, faultWhileQueued, "Only items that were put into a queue are processed."),
	rule(itemOnce, itemsName, checkers.Safety, faultWhileQueued, "A queue that is declared at-most-once has no item processed twice."),
}

// Rules returns the rules of this package.
func Rules() []checkers.Rule { return slices.Clone(rules) }

// All returns the checkers. Each examines nothing in a history without guests.
func All() []checkers.Checker {
	return []checkers.Checker{
		Clients(), Declarations(), Hangs(), Loops(), Waiters(), Grants(),
		checker(barriersName, checkBarriers), checker(itemsName, checkItems),
	}
}

// Waiters checks that locks get holders and elections get leaders after the faults.
func Waiters() checkers.Checker { return checker(waitersName, checkWaiters) }

// Grants checks that no lock or leadership is acquired on a session or lease that has ended, or beside a live holder,
// and that no lock is held past its session or lease.
func Grants() checkers.Checker { return checker(grantsName, checkGrants) }

// Clients checks that clients recover, come to rest, keep their credentials, and leak neither goroutines nor connections.
func Clients() checkers.Checker {
	return checker(clientsName, checkSessions, checkCredentials, checkLeaks)
}

// Declarations checks what programs declare against the true state of the nodes.
func Declarations() checkers.Checker {
	return checker(declarationsName, checkConnectedLeaders, checkDeclarations, func(x *run, r *checkers.Result) { x.checkOverstays(true, r) })
}

// Hangs checks that programs return.
func Hangs() checkers.Checker { return checker(hangsName, checkHangs) }

func checker(name string, parts ...func(*run, *checkers.Result)) checkers.Checker {
	own := slices.DeleteFunc(Rules(), func(r checkers.Rule) bool { return r.Checker != name })
	return checkers.New(name, own, func(e *checkers.Evidence, r *checkers.Result) {
		x := newRun(e)
		checkAll := func(_ *checkers.Evidence, r *checkers.Result) {
			for _, part := range parts {
				part(x, r)
			}
		}
		excuse := x.excuseOfRun()
		if excuse.Result == excuses.Bug {
			checkAll(e, r)
			return
		}
		if name == clientsName {
			r.Examined(1) // the deadlock
			show(r, contradiction{rule: Stuck, text: "the rules about programs were not checked for its process, or for those that depend on it"}, excuse)
		}
		x.keepUnaffected(checkers.New(name, own, checkAll).Check(x.Log), r)
	})
}

// Loops reports the busy loop that has ended a run.
func Loops() checkers.Checker {
	return checker(loopsName, func(x *run, r *checkers.Result) {
		for i := range x.Facts {
			if f := &x.Facts[i]; f.Kind == history.Spinning && f.Guest != nil && f.Guest.Group != nil {
				r.Examined(1)
				r.Find(BusyLoop, loopShape(f.Guest.Group), outcome.Bug, []uint64{f.Seq}, "at %s a goroutine of %s loops without blocking at %s",
					f.At, who(r, f.Client), where(f.Guest.Group))
			}
		}
	})
}

func loopShape(g *history.Group) string { return "in " + functionOf(g) }

// LoopSignature returns the signature of a busy loop with this stack.
func LoopSignature(stack []history.Site) string {
	return BusyLoop + ": " + loopShape(&history.Group{Stack: stack})
}
