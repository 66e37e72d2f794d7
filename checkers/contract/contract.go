package contract

import (
	"cmp"
	"slices"
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/checkers/progress"
	"github.com/zoobreak/zoobreak/client"
	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
)

// Name is the checker's.
const Name = "client-contract"

// The rules.
const (
	Requests = "client-request"
	Results  = "client-result"
	Watches  = "client-watch"
	Restores = "client-reconnect"
	Sessions = "client-session"
	Dials    = "client-dial"
)

// The threats.
const (
	interrupted = "connection broke under a call"
	notified    = "notification received"
	resumed     = "session resumed"
)

func rule(id, threat, quote string) checkers.Rule {
	return checkers.Rule{ID: id, Checker: Name, Class: outcome.Bug, Severity: checkers.Safety, Threat: threat, Quote: quote}
}

var rules = []checkers.Rule{
	rule(Requests, interrupted, "A client sends each call as it was made and in order, again only if its policy says so, and never after the call has returned."),
	rule(Results, interrupted, "A call returns what the server replied, or an error that says whether it may have taken effect, by its deadline."),
	rule(Watches, notified, "A watch delivers exactly the notifications and session changes that concern it, until it ends or is removed."),
	rule(Restores, resumed, "After a reconnect, a client resumes its session and restores its credentials and watches before it sends anything else."),
	rule(Sessions, resumed, "A client keeps its session alive, reports its state, and signals its loss when the timeout may have passed."),
	rule(Dials, resumed, "A client tries the servers in turn, with pauses that grow. On a read-only server, it looks for a better one in the same way."),
}

// Rules returns every rule.
func Rules() []checkers.Rule { return slices.Clone(rules) }

// Config is how the plan has set up the clients.
type Config struct {
	Policy   client.Policy
	Timeout  time.Duration // that they ask for
	ReadOnly bool
	MaxFrame int // of the servers; 0 is wire.MaxFrame
	Bounds   progress.Bounds
}

// Checker checks each client that was recorded in detail, and with its frames. A machine has one such client at a time.
func Checker(cfg Config) checkers.Checker {
	return checkers.New(Name, rules, func(e *checkers.Evidence, r *checkers.Result) {
		if len(e.Frames) == 0 {
			return
		}
		c := &check{Config: cfg, r: r, d: progress.Find(e.Log, cfg.Bounds), clients: map[int]*replica{}, calls: map[*history.Op]*call{}, watches: map[uint64]*watch{}}
		for _, s := range steps(e.Log) {
			c.take(s)
		}
		for _, id := range sorting.Keys(c.clients) {
			c.clients[id].advance(moment{at: c.d.End})
		}
	})
}

// check is the state of one history's check.
type check struct {
	Config
	r       *checkers.Result
	d       *progress.Disturbances
	clients map[int]*replica
	calls   map[*history.Op]*call
	watches map[uint64]*watch // by the position of the call that set each
}

// moment is a place in the history.
type moment struct {
	seq uint64
	at  clock.Instant
}

// step is a frame, the call or the return of an operation, or, with neither, the death of a client.
type step struct {
	moment
	client int
	op     *history.Op
	frame  *history.Frame
}

func steps(l *history.Log) (all []step) {
	for i := range l.Ops {
		if op := &l.Ops[i]; op.Kind == history.Call || op.Kind == history.Event {
			all = append(all, step{moment: moment{op.Call, op.CallAt}, client: op.Client, op: op})
			if op.Return != 0 && (op.Kind == history.Call || op.Name == history.Waiting) {
				all = append(all, step{moment: moment{op.Return, op.ReturnAt}, client: op.Client, op: op})
			}
		}
	}
	for i := range l.Frames {
		f := &l.Frames[i]
		all = append(all, step{moment: moment{f.Seq, f.At}, client: f.Client, frame: f})
	}
	for i := range l.Facts {
		if f := &l.Facts[i]; f.Kind == history.ClientStopped {
			all = append(all, step{moment: moment{f.Seq, f.At}, client: f.Client})
		}
	}
	sorting.Func(all, func(a, b step) int { return cmp.Compare(a.seq, b.seq) })
	return all
}

func (c *check) take(s step) {
	if s.op != nil && s.op.Source == history.FromClient && s.op.Name == history.ClientOpened {
		c.clients[s.client] = &replica{check: c, id: s.client, now: s.moment, changed: s.moment, dials: dials{since: s.moment}, mistimed: c.d.Mistimed(s.client), replaces: c.clients[s.client] != nil}
	}
	m := c.clients[s.client]
	if m == nil {
		return
	}
	switch m.advance(s.moment); {
	case s.frame != nil && s.frame.Way == history.Sent:
		m.sent(s.frame.Bytes)
	case s.frame != nil:
		m.received(s.frame.Bytes)
	case s.op == nil:
		delete(c.clients, s.client)
	case s.op.Kind == history.Event:
		m.event(s.op)
	case m.refusedByPredecessor(s.op):
	case s.seq == s.op.Call:
		c.calls[s.op] = m.begin(s.op)
	case c.calls[s.op] != nil:
		owner := c.calls[s.op].of // it may have been replaced since
		owner.now = s.moment
		owner.returned(c.calls[s.op])
	}
}
