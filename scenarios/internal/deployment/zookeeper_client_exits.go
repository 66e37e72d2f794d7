package deployment

import (
	"regexp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/frames"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/recorded"
	"github.com/zoobreak/zoobreak/sim/host/trap"
)

// clientExit is an exit of a client with an error code and no trace. Scripts report their own failed checks in the same way,
// and most runs break some connection. So it counts as a loss of ZooKeeper only if the client has not carried on since.
type clientExit struct {
	trap.ErrorExit
	index     *held.Index
	client    int
	at        clock.Instant
	isRestart bool // an earlier incarnation has ended by such a loss
	byTime    bool // see engine.Rules.ExitsExcusedByTime

	hasOtherServers bool // which may be all that it has tried to reach
}

// loss returns nil if no loss of ZooKeeper explains the exit.
func (e clientExit) loss() *recorded.Loss {
	if e.neverConnected() || e.isRestart && e.metOwnNode() {
		return &recorded.Loss{Session: true}
	}
	trouble, found := e.lastTrouble()
	if !found || !faultSince(e.index, trouble.Add(-shutdownTime)) {
		return nil
	}
	loss := &recorded.Loss{Session: e.lostSession(trouble.Add(-held.Recently))}
	if e.hasCarriedOn(trouble, loss.Session) {
		return nil
	}
	return loss
}

// requests returns those of the incarnation, with its handshakes.
func (e clientExit) requests() []*history.Op {
	return e.index.Requests(e.client, e.index.Process(e.client).Born, held.Endless)
}

func isConnected(op *history.Op) bool { return held.IsHandshake(op) && op.Status == history.OK }

func isCall(op *history.Op) bool { return held.IsAboutNode(op) || held.IsMulti(op) }

// neverConnected reports whether a fault has kept the incarnation from getting a session. Without DNS it cannot even dial.
func (e clientExit) neverConnected() bool {
	dialed := hasDialedZooKeeper(e.index.Process(e.client))
	looksUp := !e.hasOtherServers || slices.ContainsFunc(e.index.Processes, hasDialedZooKeeper)
	hinders := func(f held.Fault) bool {
		return f.Felt >= max(e.StartedAt.Add(-held.RejoinTime), e.at.Add(-shutdownTime)) && (dialed || looksUp && f.Is("dnsfail", "dnsslow"))
	}
	return !slices.ContainsFunc(e.requests(), isConnected) && slices.ContainsFunc(e.index.Faults(), hinders)
}

func hasDialedZooKeeper(p *held.Process) bool {
	return p.Client > 0 && slices.ContainsFunc(p.Dials, func(f *history.Fact) bool { return f.Guest.ZooKeeper })
}

// metOwnNode reports whether the incarnation has just found an ephemeral node of an earlier one, whose session was still open.
func (e clientExit) metOwnNode() bool {
	born := e.index.Process(e.client).Born
	return slices.ContainsFunc(e.index.Nodes(), func(n *held.Node) bool {
		meets := func(op *history.Op) bool {
			isAbout := op.Path == n.Path || held.IsListing(op) && op.Path == n.Dir()
			return isAbout && op.Call < n.Deleted && e.at.Sub(op.CallAt) <= held.Recently
		}
		return n.Client == e.client && n.Created < born && slices.ContainsFunc(e.requests(), meets)
	})
}

// lastTrouble returns when a connection last broke unasked, or the client last sent a call or a ping that has waited in vain.
func (e clientExit) lastTrouble() (at clock.Instant, found bool) {
	requests := e.requests()
	for _, broke := range e.Breaks {
		last := held.Last(requests, func(op *history.Op) bool { return op.CallAt <= broke && (held.IsClose(op) || held.IsHandshake(op)) })
		if last == nil || !held.IsClose(last) {
			at, found = broke, true
		}
	}
	if reset := e.lastReset(); reset != nil { // its traffic shows no break if a partition begins with it
		at, found = max(at, reset.At), true
	}
	unanswered := func(op *history.Op) bool {
		return isCall(op) && !held.IsAnswered(op) && e.at.Sub(op.CallAt) > held.Prompt
	}
	if op := held.Last(requests, unanswered); op != nil {
		at, found = max(at, op.CallAt), true
	}
	if hello := held.Last(requests, isConnected); !e.byTime && hello != nil && missesPing(hello, e.at) {
		return e.at, true // a listener can exit before its library has closed the connection
	}
	return at, found
}

// lastReset returns the last fault that has reset a connection of the incarnation to ZooKeeper, or nil.
func (e clientExit) lastReset() (reset *history.Fact) {
	hello := held.First(e.requests(), isConnected)
	for _, f := range e.index.Faults() {
		if !e.byTime && !e.hasOtherServers && hello != nil && f.Is("reset") && f.Hits(e.client) && f.On.Seq > hello.Return {
			reset = f.On
		}
	}
	return reset
}

// missesPing reports whether a connection has been silent for longer than the third of a timeout after which clients ping.
// kazoo gives up after two fifths at the earliest.
func missesPing(hello *history.Op, now clock.Instant) bool {
	d := hello.Detail
	return d != nil && now.Sub(d.HeardAt) >= time.Duration(d.TimeoutMillis)*time.Millisecond*2/5
}

func (e clientExit) lostSession(since clock.Instant) bool {
	born := e.index.Process(e.client).Born
	return slices.ContainsFunc(e.index.Sessions(e.client), func(s *held.Session) bool {
		return s.Opened() > born && (expiredSince(e.index, s, since) || silentSince(s, since, e.at))
	})
}

// hasCarriedOn reports whether the client has been back for too long since its trouble. A deletion may be a part of its exit.
// Other threads may work for a moment, and a program may need a read to learn that its session is gone.
func (e clientExit) hasCarriedOn(trouble clock.Instant, lostSession bool) bool {
	later := slices.DeleteFunc(slices.Clone(e.requests()), func(op *history.Op) bool { return op.CallAt < trouble })
	works := func(op *history.Op) bool { return isCall(op) && held.IsAnswered(op) && !held.IsDelete(op) }
	work, back := held.First(later, works), held.First(later, isConnected)
	ending := e.at
	if last := held.Last(later, func(op *history.Op) bool { return isCall(op) || held.IsClose(op) }); last != nil && held.IsClose(last) {
		ending = last.CallAt // it may wait for seconds to close its session
	}
	switch {
	case back != nil && e.hasOwnReason(back):
		return true
	case work != nil:
		return ending.Sub(work.CallAt) > held.Recently || !lostSession && !(frames.Error{Text: e.Message}).QuotesConnectionError()
	case back == nil:
		return false
	case lostSession:
		return ending.Sub(back.ReturnAt) > shutdownTime
	}
	return ending.Sub(back.ReturnAt) > held.Reaction
}

// lossWords are those in which programs say that they have lost a connection, a session, a lock or a role, or a node that stood for one.
var lossWords = regexp.MustCompile(`(?i)connect|session|suspend|expir|zookeeper|\bzk|kazoo|curator|keeper|quorum|time(d )?out|deadline|unavailable|` +
	`(\b|_)lock|lease|fenc|leader|master|primary|elect|deposed|\brole|owner|member|regist|ephemeral|\bz?nodes?\b|no_?node|node_?exists|restart|supervis`)

// hasOwnReason reports whether the client has read since a handshake, and its last words name another cause than a loss.
func (e clientExit) hasOwnReason(back *history.Op) bool {
	reads := func(op *history.Op) bool {
		return op.Call > back.Call && isCall(op) && held.IsRead(op) && held.IsAnswered(op)
	}
	return !e.byTime && e.LastWords != "" && !lossWords.MatchString(e.LastWords) && slices.ContainsFunc(e.requests(), reads)
}
