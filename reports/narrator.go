package reports

import (
	"cmp"
	"math"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/history/traffic/protocol"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/net/capture"
	"github.com/zoobreak/zoobreak/reports/internal/actor"
	"github.com/zoobreak/zoobreak/reports/internal/cause"
	"github.com/zoobreak/zoobreak/reports/internal/output"
)

// setting is the run that a story is set in, and its topic.
type setting struct {
	log      *history.Log
	index    *held.Index
	owner    sessionOwners
	topic    topic
	versions map[actor.Actor][]*history.Fact // see actor.Versions
	stops    []stop
	checksAt clock.Instant // from when process 0 is the final check, or clock.Never

	custom      bool     // the service is not ZooKeeper
	processes   bool     // the guests are real processes
	serverRoles []string // of a custom service
}

// wording turns one event into a step. It knows neither the evidence nor which other events are told.
type wording struct {
	*setting
	described map[uint64]string // see outcome.Finding.Calls
}

// narrator chooses the events of a story, and leaves their sentences to a wording.
type narrator struct {
	*setting
	words wording

	class        outcome.Class
	passed       bool                  // the run has no finding, and no evidence
	evidence     map[uint64]bool       // as given: Op.Call or Fact.Seq
	proof        []*history.Fact       // the facts that are evidence
	packets      []event               // the frames that are evidence and belong to no operation
	doubtful     []*history.Op         // operations of recipes that are evidence
	transactions []outcome.Transaction // that the finding cites
	stack        []history.Site        // of the panic that the finding is
	race         []event               // the report of the data race that the finding is

	places     []uint64 // where the evidence stands in the story, sorted
	from, to   uint64
	after      uint64          // refusals count until here: they show what fencing kept out
	relied     map[uint64]bool // places of the grants under which the evidence happened
	clients    map[int]bool    // whose doings matter
	servers    bool            // what happened to the servers matters
	explaining []*history.Op   // see explainingCalls
	cause      cause.Cause     // see investigate
	subject    string          // see findSubject

	dumps        []*history.Fact // the stacks that real processes have printed, and their connections
	entries      []*output.Entry // see readOutput
	notable      []*output.Pick
	unusual      []uint64             // see Finding.OnlyWithFaults
	banners      map[*history.Op]bool // see findBanners
	restartLines []*output.Entry      // the routine lines of restarts that are no banners

	traffic   *capture.Capture // nil until readTraffic, and without a capture
	calls     []*protocol.Call
	carrier   *protocol.Call  // see lastCarrier
	peerCalls []recorded.Call // between the user's processes, unless calls has them
}

func settingOf(f Finding) *setting {
	log := f.Outcome.History
	log.Upgrade()
	s := &setting{log: log, index: held.Of(log), owner: Owners(log.Ops), custom: f.Custom(), versions: actor.Versions(log)}
	s.stops, s.checksAt = stopsOf(f.Outcome), beginOfFinalCheck(log)
	if s.custom {
		s.serverRoles = f.Outcome.Processes.Servers
	}
	ofGoTest := f.Outcome.Settings["processes"] != "" // its clients begin and end as those in a bubble do
	s.processes = f.Outcome.Tier == "process" && !ofGoTest || s.custom && f.Outcome.Calls > 0
	return s
}

func newNarrator(f Finding) *narrator {
	s := settingOf(f)
	n := &narrator{
		setting: s, words: wording{s, f.Finding.Calls},
		class: f.Finding.Class, stack: f.Finding.Stack, transactions: f.Finding.Transactions,
		passed:   f.violatesNothing() && len(f.Finding.Evidence) == 0,
		evidence: map[uint64]bool{}, relied: map[uint64]bool{}, clients: map[int]bool{},
	}
	if a := s.log.Annotations; a != nil {
		n.peerCalls = a.Calls
	}
	n.placeEvidence(f.Finding)
	n.topic, n.explaining, n.after = n.topicOf(f.Finding), n.explainingCalls(), n.nextGrant(n.to)
	return n
}

// placeEvidence finds where the story begins and ends, and whom it is about.
func (n *narrator) placeEvidence(f outcome.Finding) {
	for _, p := range f.Evidence {
		n.evidence[p] = true
	}
	n.translate()
	n.placeOps()
	if client := n.panicked(); client > 0 {
		n.clients = map[int]bool{client: true}
	}
	n.placeFacts()
	n.placeFrames()
	sorting.Values(n.places)
	n.from, n.to = 0, math.MaxUint64
	if len(n.places) > 0 {
		n.from, n.to = n.firstGrant(n.places[0]), n.places[len(n.places)-1]
	}
	if n.endless() {
		n.to = math.MaxUint64
	}
	if f.NoticedAt != nil {
		n.placeRace(*f.NoticedAt)
	}
}

// endless reports whether something that is evidence never came to an end: then all that followed
// belongs to the story.
func (n *narrator) endless() bool {
	return slices.ContainsFunc(n.log.Ops, func(op history.Op) bool { return op.Return == 0 && n.evidence[op.Call] })
}

// translate marks an operation as evidence if its return, or one of its packets, is evidence.
func (n *narrator) translate() {
	for i := range n.log.Ops {
		if op := &n.log.Ops[i]; op.Return != 0 && n.evidence[op.Return] {
			n.evidence[op.Call] = true
		}
	}
	n.markFramedOps()
}

func (n *narrator) placeOps() {
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		if len(n.evidence) == 0 || n.evidence[op.Call] {
			n.clients[op.Client] = true
		}
		if n.evidence[op.Call] && n.doubts(op) {
			n.doubtful = append(n.doubtful, op)
		}
		if n.evidence[op.Call] {
			pos, _ := place(op)
			n.places = append(n.places, pos)
		}
	}
}

func (n *narrator) placeFacts() {
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		if f.Guest != nil && (f.Kind == history.StackPrinted && f.Guest.Group != nil || f.Kind == history.ConnectionsListed) {
			n.dumps = append(n.dumps, f)
		}
		if !n.evidence[f.Seq] {
			continue
		}
		n.places, n.proof = append(n.places, f.Seq), append(n.proof, f)
		if client, ok := n.owner[f.Session]; ok {
			n.clients[client] = true
		} else if n.isClient(f.Client) && (f.Guest != nil || f.Kind == history.AcquireBegan) {
			n.clients[f.Client] = true
		} else if f.Server > 0 && f.Kind != history.NodeChanged {
			n.servers = true
		}
	}
}

// isClient reports whether a process is a client, or a user's server that has sessions of ZooKeeper.
func (s *setting) isClient(process int) bool {
	return process > 0 || process < 0 && len(s.index.Sessions(process)) > 0
}

// firstGrant is where the story begins: at the earliest of the grants that the clients
// relied on when the first of their contradicting events happened. It notes all grants
// that evidence relies on.
func (n *narrator) firstGrant(first uint64) uint64 {
	granted, settled := map[int]uint64{}, map[int]bool{}
	from := first
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		pos, _ := place(op)
		if op.Kind == history.Acquire && op.Status == history.OK {
			granted[op.Client] = pos
		}
		if n.evidence[op.Call] {
			n.relied[granted[op.Client]] = true
		}
		if n.evidence[op.Call] && !settled[op.Client] {
			settled[op.Client] = true
			if g := granted[op.Client]; g > 0 {
				from = min(from, g)
			}
		}
	}
	return from
}

// nextGrant is the first grant to one of the clients after pos, where another story begins.
func (n *narrator) nextGrant(pos uint64) uint64 {
	next := uint64(math.MaxUint64)
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		if p, _ := place(op); p > pos && isGrant(op) && n.clients[op.Client] {
			next = min(next, p)
		}
	}
	return next
}

// doubts reports whether what a recipe did within an operation may be what is wrong: of a lock it is not,
// if every lock has the problem.
func (n *narrator) doubts(op *history.Op) bool {
	return op.Kind == history.Recipe || op.Kind == history.Acquire && n.class == outcome.Bug
}

// isInner reports whether a recipe made a call for an answer which is evidence.
func (n *narrator) isInner(op *history.Op) bool {
	return op.Kind == history.Call && slices.ContainsFunc(n.doubtful, func(r *history.Op) bool {
		return op.Client == r.Client && op.Call > r.Call && (r.Return == 0 || op.Return < r.Return)
	})
}

// tells reports whether an operation that is no evidence belongs to the story.
func (n *narrator) tells(op *history.Op, pos uint64) bool {
	if opRank(op) == background {
		return n.isInner(op)
	}
	return n.clients[op.Client] && pos >= n.from && (pos <= n.to || isRefusedWrite(op) && pos < n.after)
}

// place is where an operation stands in a story: a grant or an effect when it returned,
// a release when it was asked for, because the belief ends there.
func place(op *history.Op) (uint64, clock.Instant) {
	if op.Return == 0 || op.Kind == history.Release {
		return op.Call, op.CallAt
	}
	return op.Return, op.ReturnAt
}

// ops returns the operations worth telling.
func (n *narrator) ops() []event {
	var events []event
	for i := range n.log.Ops {
		op := &n.log.Ops[i]
		pos, at := place(op)
		if !n.evidence[op.Call] && (n.topic == aboutWorkload || !n.tells(op, pos)) {
			continue
		}
		e := event{pos: pos, rank: opRank(op), op: op}
		if isGrant(op) && op.Kind == history.Acquire && len(n.relied) > 0 && !n.relied[pos] {
			e.rank = minor // one of many turns in which nothing went wrong
		}
		e.Step = opStep(op, at, cmp.Or(transactionText(n.transactions, op), n.words.opText(op)))
		events = append(events, n.marked(e, op.Call))
	}
	return events
}

// faults returns the starts and ends of faults up to the last of the evidence. A guest's timeline has no room for the end of
// one that takes no time. That of a cluster of real processes tells each end with its beginning.
func (n *narrator) faults() (events []event) {
	for _, s := range n.log.FaultSpans() {
		if s.On.Seq > n.to || n.isToldByStop(s.On) {
			continue
		}
		e, condensed := n.factEvent(s.On, n.faultRank(s.On)), n.custom && n.followsTraffic()
		switch {
		case s.End() == s.On.At || s.End() == clock.Never:
		case condensed:
			e.Text += ", until " + s.End().String()
		default:
			e.endsAt = s.End()
		}
		events = append(events, e)
		hidesEnd := condensed || n.topic == aboutProgram && s.On.Fault.For == 0
		if s.Off != nil && s.Off.Seq <= n.to && !hidesEnd {
			events = append(events, n.factEvent(s.Off, n.faultRank(s.Off)))
		}
	}
	return events
}

func (n *narrator) faultRank(f *history.Fact) rank {
	isLasting := n.custom && f.Kind == history.FaultOn // what it does to such a service may show much later
	switch {
	case cutsMessage(f), isLasting && !f.Fault.Is("reset"): // the first bytes of a message may stay in a buffer for long
		return surplus
	case f.Seq < n.from && !isLasting:
		return background
	case f.Seq < n.from || f.Kind == history.FaultOff:
		return context
	}
	return surplus
}

// factEvent offers a fact with a rank, unless it is evidence.
func (n *narrator) factEvent(f *history.Fact, r rank) event {
	return n.marked(event{pos: f.Seq, rank: r, Step: n.words.factStep(f)}, f.Seq)
}

// facts returns those of the evidence, the ends of the clients' sessions, and what servers did if the story is about them.
func (n *narrator) facts() (events []event) {
	ended := n.endings()
	for i := range n.log.Facts {
		f := &n.log.Facts[i]
		isPhase := f.Kind == history.Ready || f.Kind == history.BackoffBegan || f.Kind == history.BackoffEnded
		switch {
		case ended[f.Seq] != "":
			e := n.factEvent(f, decisive)
			e.Text = ended[f.Seq]
			events = append(events, e)
		case n.isRestartAmidEvidence(f):
			events = append(events, n.factEvent(f, decisive))
		case n.evidence[f.Seq] || n.aboutServers(f):
			events = append(events, n.factEvent(f, background))
		case n.passed && (f.Kind == history.DeclaredLeader || f.Kind == history.DeclaredNotLeader):
			events = append(events, n.factEvent(f, nearby))
		case isPhase && f.Seq <= n.to:
			events = append(events, n.factEvent(f, aside))
		}
	}
	return events
}

// isRestartAmidEvidence reports whether a server starts between two events of servers that contradict each other. Without that step, it
// would seem to have forgotten something while it ran.
func (n *narrator) isRestartAmidEvidence(f *history.Fact) bool {
	if f.Kind != history.Started || n.custom || n.seeksCause() || f.Seq > n.to {
		return false
	}
	return slices.ContainsFunc(n.proof, func(x *history.Fact) bool { return x.Server > 0 && x.Seq < f.Seq })
}

func (n *narrator) aboutServers(f *history.Fact) bool {
	if n.custom && f.Server > 0 || n.panicked() > 0 { // see serverContext
		return false
	}
	if f.Seq > n.to || f.At == 0 || !n.servers && len(n.places) > 0 { // that all begins at 0 is no news
		return false
	}
	switch f.Kind {
	case history.Established, history.Halted, history.Started, history.Stopped, history.Restored, history.Healed, history.CoreHealed:
		return true
	}
	return false
}

func (n *narrator) marked(e event, pos uint64) event {
	if n.evidence[pos] {
		e.rank, e.Contradiction = proof, true
	}
	return e
}
