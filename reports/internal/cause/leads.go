package cause

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Sign is the trace that a kind of mistake leaves in a stall. The lower, the less often a correct program leaves it too.
type Sign int

// The signs, with what Lead.Request is for each.
const (
	Named          Sign = iota + 1 // a checker takes it for the cause
	Broke                          // with it a condition stopped holding, and the programs went on from a wrong value
	TaskDied                       // none: an exception ended a task of an executor
	Overwrote                      // its result became the view after a later read's had
	Lost                           // it got no reply, because a fault was aimed at it or it names the stuck item
	Raced                          // a fault delayed it while a rival acted
	WatchLost                      // its watch ended with the session, and the process has missed a change since
	Unacknowledged                 // it took effect without a reply, and that effect stands
	NodeLost                       // it is the last about an ephemeral node that expired, and was not created again
	Interrupted                    // the session expired right after it
	Silenced                       // it failed or is a complaint, and is the last thing that its thread did
	Blocked                        // none: a thread waits for a lock, a result or room in a queue
	Withdrawn                      // it deleted an ephemeral node after a fault, and none has replaced that
	Unwatched                      // it is a read whose result has changed, and nobody has repeated it
	Orphaned                       // it showed that a member had expired, after the last move of the stuck item
	Skipped                        // it is the last that saw the stuck item, and did not move it
	Omitted                        // it is what moved another item on from the state of the stuck one
	Dropped                        // it got no reply, and the node that it was to create has never existed
	Retried                        // it fails again and again until the end
	Stopped                        // it is the last of a polling loop, which has ended in a fault
	Astray                         // none: a thread waits at another place than in all other processes
	LastMove                       // it is the last write of the stuck item
	Ignored                        // it showed a new member, and its thread has written nothing since
	Outdated                       // like Unwatched, but the program may not need that result
	Relieved                       // like Silenced, but another process has made that request since
	Repeated                       // a fault was aimed at it, and it was repeated with success
	Ended                          // none: a goroutine has ended, which still runs in another process
	Waits                          // none: a thread of a process that should have acted waits
)

// IsStrong reports whether a sign says more than where the process of the evidence waits.
func (s Sign) IsStrong() bool { return s != 0 && s <= Interrupted }

// IsEvidence reports whether a sign is reason enough to send a reader to its line. Correct code often leaves the others.
func (s Sign) IsEvidence() bool { return s < Outdated }

// Lead is a place in the program that may be to blame for a stall. Any field but Sign may be zero.
type Lead struct {
	Sign    Sign
	Process int
	Request *history.Op
	// Stack is the call site of Request, or of what takes its place.
	Stack recorded.StackID
	// Wait is where the thread is at the end, and Last its request before that, if the lead has no other.
	Wait *recorded.Sleep
	Last *history.Op

	Node    string        // that is lost
	Change  *history.Fact // that the program has missed or noticed, or the last of the stuck item
	Event   *history.Fact // by which a watch has announced that change
	Session *held.Session // whose end has taken a watch or a node
	Error   *recorded.TaskError
}

// maxLeads is how many a reader will follow. A sign from Outdated on is too weak to be the last of them.
const maxLeads = 3

// findLeads returns those that the run has, the strongest first. Among equals, the process with the better rank comes first.
func (c *chooser) findLeads() []Lead {
	all := slices.Concat(c.aimedLosses(), c.taskErrors(), c.overwrittenViews(), c.itemLeads(), c.noticedChanges())
	if c.Named != nil {
		all = append(all, c.leadTo(Named, c.Named))
	}
	if op := c.lostRequest(); op != nil {
		all = append(all, c.leadTo(Lost, op))
	}
	if op := c.droppedWrite(); op != nil {
		all = append(all, c.leadTo(Dropped, op))
	}
	processes := slices.Concat(c.processes(), sorting.Keys(c.trails))
	sorting.Values(processes)
	for _, p := range slices.Compact(processes) {
		if p != 0 {
			all = slices.Concat(all, c.staleReads(p), c.unrepairedWrites(p), c.lostNodes(p), c.stoppedThreads(p))
		}
	}
	isBystander := func(l Lead) bool { // only its own process can repair a view, and a hang is most often that process's doing
		return (slices.ContainsFunc(c.Facts, isView) || c.Hangs && l.Sign > Raced) && c.rankOf(l.Process) != 0
	}
	all = slices.DeleteFunc(all, isBystander)
	sorting.Stable(all, func(a, b Lead) int {
		return cmp.Or(cmp.Compare(a.Sign, b.Sign), cmp.Compare(c.rankOf(a.Process), c.rankOf(b.Process)))
	})
	return all
}

// rankOf returns that of a process, which is the worst if it is not involved.
func (c *chooser) rankOf(process int) int {
	const uninvolved = 9
	if rank, known := c.involved[process]; known {
		return rank
	}
	return uninvolved
}

func (c *chooser) leadTo(sign Sign, op *history.Op) Lead {
	return Lead{Sign: sign, Process: op.Client, Request: op, Stack: c.goroutines.SiteOf(op.Call)}
}

// follow keeps a lead and adds its steps, unless there are enough, or one of them is in the same functions.
func (c *chooser) follow(l Lead) {
	repeats := func(o Lead) bool {
		return c.goroutines.alike(o.Stack, l.Stack) || o.Sign == l.Sign || l.Request != nil && o.Request == l.Request
	}
	isSurplus := len(c.leads) == maxLeads || len(c.leads) == maxLeads-1 && l.Sign >= Outdated
	if isSurplus || slices.ContainsFunc(c.leads, repeats) {
		return
	}
	if len(c.leads) == 0 {
		c.blame(l.Process)
	}
	c.involve(l.Process, 2)
	rank := min(len(c.leads), 1)
	if l.Request != nil && l.Sign != Omitted {
		l.Wait = c.waitAfter(l.Request)
		c.add(Event{Op: l.Request}, rank).Needed = true
	}
	if l.Request == nil && l.Wait != nil {
		c.add(Event{Sleep: l.Wait}, rank).Needed = true
	}
	if l.Event != nil {
		c.add(Event{Fact: l.Event}, rank)
	}
	if l.Session != nil {
		c.addSessionEnd(l.Session, rank).Needed = true
	}
	if i := slices.IndexFunc(c.tree.changes, func(x change) bool { return x.Fact == l.Change }); i >= 0 {
		c.addChange(c.tree.changes[i], rank)
	}
	c.leads = append(c.leads, l)
}

// blame ranks a process before those of the evidence, unless it is one of them.
func (c *chooser) blame(process int) {
	if process == 0 || c.rankOf(process) == 0 && len(c.Ops) > 0 {
		return
	}
	for _, other := range sorting.Keys(c.involved) {
		c.involved[other] = max(c.involved[other], 1)
	}
	c.involved[process] = 0
}

// followWait adds the sleep of the best rank as the last lead, unless that is an idle one and there are others. The steps must
// be sorted.
func (c *chooser) followWait() {
	var best *Step
	for i := range c.steps {
		if s := &c.steps[i]; s.Sleep != nil && (best == nil || s.Rank == best.Rank && s.Suspect && !best.Suspect) {
			best = s
		}
	}
	if best == nil || len(c.leads) > 0 && (!best.Suspect || c.isOfLead(best.Sleep)) {
		return
	}
	c.follow(c.leadToWait(best.Sleep))
}

func (c *chooser) leadToWait(s *recorded.Sleep) Lead {
	l := Lead{Sign: Waits, Process: s.Client, Wait: s, Stack: s.Stack}
	if last := c.lastRequest(s); last != nil {
		l.Last = last.Op
	}
	return l
}

// isOfLead reports whether a sleep is that of the first lead's thread, which should have followed its request up.
func (c *chooser) isOfLead(s *recorded.Sleep) bool {
	return len(c.leads) > 0 && s.Client == c.leads[0].Process && c.goroutines.same(s.Stack, c.leads[0].Stack)
}

// runsOn reports whether the incarnation that made a request still runs at the violation.
func (c *chooser) runsOn(op *history.Op) bool {
	p := c.index.Process(op.Client)
	return p.Born < op.Call && (p.Returned == nil || p.Returned.At >= c.end)
}

// waitAfter returns where the goroutine of a request is at the violation, or nil. Goroutines that one loop starts look alike,
// so one that has ended in the very call of the request comes first.
func (c *chooser) waitAfter(op *history.Op) *recorded.Sleep {
	all, site := c.sleepsAtViolation(op.Client), c.goroutines.SiteOf(op.Call)
	if s := held.First(all, func(s *recorded.Sleep) bool { return s.Ended && s.Stack == site && s.From >= op.CallAt }); s != nil {
		return s
	}
	return held.First(all, func(s *recorded.Sleep) bool { return !s.Ended && c.made(s, op.Client, op.Call) })
}
