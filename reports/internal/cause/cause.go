package cause

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/factkind"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Violation is what is to be explained.
type Violation struct {
	Ops   []*history.Op // the evidence
	Facts []*history.Fact
	// Until and At are the position and the instant of its end.
	Until uint64
	At    clock.Instant
	// Stalled says that something has not happened by then.
	Stalled bool
	// Hangs says that this is the end of a process.
	Hangs bool
	// Clients are further processes that it is about.
	Clients []int
	Calls   []recorded.Call // of the whole run
	// Reads are what a property that does not hold has read.
	Reads []recorded.NodeRead
	Onset *recorded.Onset // of that property; may be nil
	// Subject is the id of the job, value or item that it is about, or "".
	Subject string
	// Named is the request that a checker takes for the cause; may be nil.
	Named *history.Op
	// Complaints are the lines in which programs themselves have logged a failure.
	Complaints []*history.Op
}

// Event is one thing that happened. Exactly one field is set.
type Event struct {
	Op    *history.Op
	Fact  *history.Fact
	Sleep *recorded.Sleep
	Call  *recorded.Call
}

// Step is an event that was chosen.
type Step struct {
	Event
	// Rank is its distance from the violation, from 0. Steps of a high rank are the first to be left out.
	Rank int
	// Commit is the transaction of a write that changed the tree, even if its reply was lost.
	Commit *held.Transaction
	// LateCommit is that of a write which was sent before the violation, and changed the tree only after it.
	LateCommit *held.Transaction
	// Needed marks the course of an item or a view, and the request, sleep or end of a session that a lead is about.
	Needed bool
	// Suspect marks, in a stall, the sleep of a goroutine that made the request of the first lead, or the evidence.
	Suspect bool
	// Overtaken says of a read that a chosen change came after it, and before its reply.
	Overtaken bool
	// LostWatches and LostNodes are the watched paths and the ephemeral nodes of a session that ends here.
	LostWatches, LostNodes []string
}

// Cause is the result of Choose.
type Cause struct {
	Steps     []Step // by rank
	Processes []int  // that are involved
	Leads     []Lead // of a stall, the likeliest first
	// Candidates are all leads that the stall has, so that their signs can be scored.
	Candidates []Lead
	// Unconnected is the end of a client that gave up before it had connected. It comes before all leads.
	Unconnected *history.Fact
	// Items are the ids of the items and deadlines that the evidence names, and Nodes the paths that it is about.
	Items, Nodes []string
	// Finds has, by expired session, the request by which its client found one of those nodes from another session.
	Finds map[*held.Session]*history.Op
	// Holds are the faults that delayed a request about the nodes of the subject, while no rival acted on those.
	Holds []*history.Fact
}

// Culprit returns the first lead, or the zero value.
func (c Cause) Culprit() Lead {
	if len(c.Leads) == 0 {
		return Lead{}
	}
	return c.Leads[0]
}

// How far a choice goes back.
const (
	maxAnchors  = 4 // events of the evidence, the latest first
	trailLength = 4 // events before each
	maxSleeps   = 3 // goroutines of each process
	maxTroubles = 2 // lost replies, and lost sessions, of each process
)

type chooser struct {
	Violation
	end   clock.Instant // of the violation, or else when the programs were told to stop
	index *held.Index
	tree  tree
	steps []Step
	// involved has the rank of each process. Ranks of what it did count from there.
	involved map[int]int
	trails   map[int][]moment

	goroutines goroutines
	leads      []Lead
	sent       map[int][]*history.Op        // see requestsOf
	lastSent   map[sender]*history.Op       // the results of lastOfThread
	alike      map[requestKey][]*history.Op // those of sent; nil until isTakenOver needs it
}

// Choose returns the steps that lead to a violation. They may include its evidence.
func Choose(x *held.Index, v Violation) Cause {
	c := &chooser{Violation: v, index: x, involved: map[int]int{}, trails: trails(x.Log, v), goroutines: goroutinesOf(x.Log)}
	c.end, c.sent = min(v.At, x.StoppedAt()), requestsOf(c.trails)
	anchors := c.anchors()
	c.findNodes(anchors)
	if v.Onset != nil && v.Onset.Rewritten && !c.sleepsThroughOnset() {
		c.Stalled = false
	}
	if c.Stalled {
		c.findStuckItem()
	}
	c.addDecisions(anchors)
	c.addGrounds(anchors)
	c.addWriters()
	c.addOnset()
	c.addCourse()
	c.addViews()
	c.addReaders()
	c.addListedChildren()
	c.addMentions(anchors)
	if op := c.lostRequest(); op != nil {
		c.add(Event{Op: op}, 0)
	}
	c.addAimed()
	var candidates []Lead
	if c.Stalled {
		candidates = c.findLeads()
		for _, l := range candidates {
			c.follow(l)
		}
		c.addBlockedThread(candidates)
		c.demoteFollowers(c.processes())
	}
	for _, p := range c.processes() {
		c.addLastActions(p, anchors)
		c.addLostReplies(p)
		c.addLostSessions(p)
	}
	c.addComebacks()
	c.addWatches()
	unconnected := c.addReturns()
	sorting.Stable(c.steps, func(a, b Step) int { return a.Rank - b.Rank })
	c.followWait()
	c.linkCommits()
	c.linkLateCommits()
	found := Cause{Processes: c.processes(), Leads: c.leads, Candidates: candidates, Unconnected: unconnected, Steps: c.steps, Items: c.tree.items}
	found.Finds, found.Holds = c.findsOfOldNodes(), c.holdsOfSubject()
	for _, p := range c.tree.nodes {
		found.Nodes = append(found.Nodes, string(p))
	}
	return found
}

func (c *chooser) processes() []int { return sorting.Keys(c.involved) }

// add chooses an event, or improves its rank.
func (c *chooser) add(e Event, rank int) *Step {
	i := slices.IndexFunc(c.steps, func(s Step) bool { return s.Event == e })
	if i < 0 {
		i, c.steps = len(c.steps), append(c.steps, Step{Event: e, Rank: rank})
	}
	c.steps[i].Rank = min(c.steps[i].Rank, rank)
	return &c.steps[i]
}

func (c *chooser) involve(process, rank int) {
	if old, known := c.involved[process]; process != 0 && (!known || rank < old) {
		c.involved[process] = rank
	}
}

// anchors returns the evidence that is a process's own doing, the latest first.
func (c *chooser) anchors() (all []moment) {
	for _, op := range c.Ops {
		all = append(all, opMoment(op, c.Until))
	}
	for _, f := range c.Facts {
		if (f.Server == 0 || f.Client < 0) && f.Kind != history.NodeChanged {
			all = append(all, factMoment(f))
		}
	}
	all = slices.DeleteFunc(all, func(m moment) bool { return m.process == 0 })
	sorting.Func(all, func(a, b moment) int { return cmp.Compare(b.position, a.position) })
	for _, m := range all {
		if isPut(m.Fact) { // an item that is lost or repeated is more often the consumer's doing
			c.involve(m.process, 2)
		} else {
			c.involve(m.process, 0)
		}
	}
	for _, client := range c.Clients {
		if _, known := c.involved[client]; !known && !slices.ContainsFunc(c.Facts, isView) { // a wrong view is no writer's doing
			c.involve(client, 0)
		}
	}
	return all[:min(len(all), maxAnchors)]
}

func isView(f *history.Fact) bool {
	return f.Kind == history.DeclaredData || f.Kind == history.DeclaredChildren
}

// isPut reports whether a fact hands work to other processes.
func isPut(f *history.Fact) bool {
	return f != nil && (f.Kind == factkind.DeclaredEnqueued || f.Kind == factkind.DeclaredEnqueuing || f.Kind == factkind.DeclaredWithin)
}

// addDecisions adds what a process had just learned when it did something that is evidence.
func (c *chooser) addDecisions(anchors []moment) {
	for i, m := range anchors {
		rank := 1
		if i > 0 || c.Stalled {
			rank = 3
		}
		c.addTrail(m, rank+c.involved[m.process])
	}
}

// addMentions adds the last call between processes that names an item or a node of the violation, and the one on which
// the earliest evidence is based. It involves their receivers.
func (c *chooser) addMentions(anchors []moment) {
	addLast := func(before clock.Instant, rank int) {
		for i := len(c.Calls) - 1; i >= 0; i-- {
			if call := &c.Calls[i]; call.Sent < before && c.tree.isNamedIn(call.Request+" "+call.Reply) {
				c.add(Event{Call: call}, rank)
				c.involve(call.To, rank)
				return
			}
		}
	}
	if addLast(c.At, 2); len(anchors) > 0 {
		addLast(anchors[len(anchors)-1].at, 1)
	}
}

// lostRequest returns the last request without a reply that names an item, or nil. If it had no effect, no node leads to it.
func (c *chooser) lostRequest() *history.Op {
	names := func(p recorded.Part) bool { return c.tree.isNamedIn(p.Path + " " + p.Data) }
	for i := len(c.index.Ops) - 1; i >= 0; i-- {
		op := &c.index.Ops[i]
		if op.Status != history.Unknown || op.Call > c.Until || c.Stalled && c.isMadeUpFor(op) {
			continue
		}
		if slices.ContainsFunc(c.partsOf(op), names) {
			return op
		}
	}
	return nil
}

// isMadeUpFor reports whether a request without a reply had no effect, and its process then repeated it with success.
func (c *chooser) isMadeUpFor(lost *history.Op) bool {
	if slices.ContainsFunc(c.tree.changes, func(x change) bool { return c.tree.requestOf(x.in) == lost }) {
		return false
	}
	return slices.ContainsFunc(c.trails[lost.Client], func(m moment) bool {
		op := m.Op
		if op == nil || op.Call < lost.Call || op.Status != history.OK || op.Name != lost.Name {
			return false
		}
		return op.Path == lost.Path && op.Watches == lost.Watches && slices.Equal(c.pathsOf(op), c.pathsOf(lost))
	})
}

func (c *chooser) pathsOf(op *history.Op) (paths []string) {
	for _, p := range c.partsOf(op) {
		paths = append(paths, p.Path)
	}
	return paths
}

func (c *chooser) partsOf(op *history.Op) []recorded.Part {
	return cmp.Or(c.index.Annotations.Request(op.Call), &recorded.RequestDetail{}).Parts
}

func (t *tree) isNamedIn(text string) bool {
	return slices.ContainsFunc(t.names, func(name string) bool { return HasWord(text, name) })
}

// HasWord reports whether a text has a name that is not a part of a longer word or number, such as a time or an address.
func HasWord(text, name string) bool {
	isPart := func(r rune, _ int) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	isDigit := func(r rune, _ int) bool { return unicode.IsDigit(r) }
	for name != "" {
		before, after, found := strings.Cut(text, name)
		if !found {
			break
		}
		inNumber := isDigit(utf8.DecodeRuneInString(name)) && isDigit(utf8.DecodeLastRuneInString(strings.TrimSuffix(before, ".")))
		inNumber = inNumber || isDigit(utf8.DecodeLastRuneInString(name)) && isDigit(utf8.DecodeRuneInString(strings.TrimPrefix(after, ".")))
		if !inNumber && !isPart(utf8.DecodeLastRuneInString(before)) && !isPart(utf8.DecodeRuneInString(after)) {
			return true
		}
		text = after
	}
	return false
}
