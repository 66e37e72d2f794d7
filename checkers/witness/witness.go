package witness

import (
	"time"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/requests"
	"github.com/zoobreak/zoobreak/wire"
)

// Config is what the evidence does not say.
type Config struct {
	// SessionTimeout is the timeout of each session whose handshakes record none. If it is 0, the time at which such a
	// session ends is not checked. Nor is that of a session whose client has got no answer.
	SessionTimeout time.Duration
	// Tick is the unit of the service's times, by which it limits how long a session may be silent; 0: not known.
	Tick time.Duration
	// Behind is how far the servers that answer may be behind, before they must know that and cut their clients
	// off; 0: not known.
	Behind time.Duration
	// Sweep is the time between two looks of the servers for containers that are empty; 0: not known, or never.
	Sweep time.Duration
	// Beyond says that more went wrong than the service promises to survive: then nothing has to happen in the end.
	Beyond bool
	// Aged says that the first change of a node leads to any version: there are servers whose nodes begin
	// near the end of their counts.
	Aged bool
}

// New returns the checker.
func New(cfg Config) checkers.Checker {
	return checkers.New(Name, Rules(), func(e *checkers.Evidence, r *checkers.Result) {
		w := newReplay(cfg, e, r)
		w.states = statesOf(e)
		w.collect()
		w.askServers()
		w.begin()
		for i := range w.steps {
			w.judge(&w.steps[i])
		}
		w.judgeReplies()
		w.judgeSessions()
		w.judgeWatches()
		w.judgeGranted()
		w.judgeWaits()
		w.judgeSilent()
		w.judgeMoves()
		w.judgeAge()
		w.judgeOutages()
		w.judgeIdle()
		w.reportThreats()
	})
}

// replay is one log being judged: the answers in their order, and the tree as it is behind the
// last one that was looked at.
type replay struct {
	*checkers.Result
	cfg      Config
	evidence *checkers.Evidence
	requests *requests.Index

	granted map[wire.SessionID]timeouts

	states states // of sessions
	steps  []step
	loose  []loose
	// several has the calls that a request may have been, if they cannot be told apart.
	several map[*history.Op][]*history.Op
	acked   acked // nil until somebody asks

	txns   map[wire.Zxid]*txn // what servers have applied; nil: they say nothing
	order  []*txn             // the same, by zxid: none is applied anywhere before the one in front of it
	unseen bool               // some transactions no server has reported

	nodes    map[wire.Path]*node
	sessions map[wire.SessionID]*session
	changes  []change // for who watches
	watched  bool     // somebody does: without, nobody needs them
	unsure   bool     // some changes are not among them
	lost     bool     // somebody unknown has changed something: the tree is not known any more

	threats [threatsCount]int // how often each occurred

	lastWrite *step // with the highest zxid so far
	lastAsked *step // the write that was asked for last, of those so far
}

func newReplay(cfg Config, e *checkers.Evidence, r *checkers.Result) *replay {
	w := &replay{Result: r, cfg: cfg, evidence: e, nodes: map[wire.Path]*node{}, sessions: map[wire.SessionID]*session{}}
	w.requests, w.granted = requests.NewIndex(e.Log), grantedTimeouts(e.Log, cfg.SessionTimeout)
	w.plant()
	return w
}

// Threat counts what endangers a rule.
func (w *replay) Threat(t threat, n int) { w.threats[t] += n }

func (w *replay) reportThreats() {
	for t, n := range w.threats {
		w.Result.Threat(threatNames[t], n)
	}
}

// judge judges an answer by all that stand before it.
func (w *replay) judge(s *step) {
	w.judgeOrder(s)
	w.judgeState(s)
}

// judgeState compares an answer with the tree, and carries out what it says has been done.
func (w *replay) judgeState(s *step) {
	switch {
	case w.lost:
	case s.verb == unknownWrite:
		w.lose(s)
	case s.verb.writes() && s.code != wire.OK:
		w.refused(s)
	case s.verb.writes():
		w.write(s)
	default:
		w.read(s)
	}
}

// lose gives the tree up: somebody has changed it, and nobody says how.
func (w *replay) lose(s *step) {
	w.lost = true
	w.Undecided("transaction " + s.zxid.String() + " was requested by a client whose calls are not in the history")
}
