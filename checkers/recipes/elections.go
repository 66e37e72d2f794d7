package recipes

import (
	"cmp"
	"slices"
	"sort"

	"github.com/zoobreak/zoobreak/checkers"
	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// The operations of elections (workloads/drill), besides to acquire leadership and to release it.
const (
	counted    = "count"       // a leader has added one to a number within the service: Value, at Zxid
	whoLeads   = "who leads"   // Token is that of the leader, 0 if there is none
	nextLeader = "next leader" // the same, of one later than the client has seen
)

// The checkers.
const (
	reignChecker    = "recipe-reigns"
	observerChecker = "recipe-observers"
	tenureChecker   = "recipe-tenure"
)

// The rules.
const (
	EpochRule    = "EPOCH"
	HandOnRule   = "HAND-ON"
	ObserveRule  = "OBSERVE"
	noLeaderRule = "NO-LEADER"
	StableRule   = "STAB"
	KnowsEndRule = "KNOWS-END"
)

// What threatens them.
const (
	Succeeded  = "another one led since"
	CutWhileIn = "disconnected while it held"
	NodeGone   = "node gone while it held"
)

var electionRules = []checkers.Rule{
	{ID: EpochRule, Checker: reignChecker, Quote: "No write of a leader takes effect after a later leader has taken its place.", Class: outcome.Bug, Severity: checkers.Safety, Threat: LostWhileHeld},
	{ID: HandOnRule, Checker: reignChecker, Quote: "A new leader continues from the state that the previous leader left.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Succeeded},
	{ID: ObserveRule, Checker: observerChecker, Quote: "An observer never sees an older leader than one that was already known, and sees successive leaders in order.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Succeeded},
	{ID: noLeaderRule, Checker: observerChecker, Quote: "An observer reports that there is no leader only if there was no candidate at some moment of its call.", Class: outcome.Bug, Severity: checkers.Safety, Threat: Succeeded},
	{ID: StableRule, Checker: tenureChecker, Quote: "A brief disconnection does not cost a leader its leadership while its session is certainly alive.", Class: outcome.Bug, Severity: checkers.Progress, Threat: CutWhileIn},
	{ID: KnowsEndRule, Checker: tenureChecker, Quote: "A leader whose node is deleted finds out within a bounded time.", Class: outcome.Bug, Severity: checkers.Safety, Threat: NodeGone},
}

// Reigns judges what leaders do within the service.
func Reigns() checkers.Checker {
	return checkers.New(reignChecker, of(reignChecker), func(e *checkers.Evidence, r *checkers.Result) {
		for _, h := range e.Holds() {
			r.Threat(LostWhileHeld, len(e.Lost(h.Acquire.Client, h.Acquire.Return, h.Until)))
		}
		for _, all := range counts(e) {
			last := all[0]
			for _, op := range all[1:] {
				r.Examined(1)
				if op.Token > last.Token {
					r.Threat(Succeeded, 1)
				}
				if !judgeCount(r, last, op) {
					last = op
				}
			}
			checkFencedOff(e, r, all)
		}
	})
}

// checkFencedOff finds a write that took effect when its leader's node was gone and that of a later leader existed. That
// holds during faults too, when the later leader may never get to write.
func checkFencedOff(e *checkers.Evidence, r *checkers.Result, writes []*history.Op) {
	ended, holds := map[int64]wire.Zxid{}, e.Holds()
	for _, n := range e.Ephemerals() {
		ended[int64(n.Zxid)] = n.Ended
	}
	for _, w := range writes {
		if gone, known := ended[w.Token]; !known || w.Zxid <= gone {
			continue
		}
		i := slices.IndexFunc(holds, func(h *checkers.Hold) bool {
			return h.Acquire.Name == string(w.Path) && w.Token < h.Acquire.Token && wire.Zxid(h.Acquire.Token) < w.Zxid
		})
		if i >= 0 {
			next := holds[i].Acquire
			r.Find(EpochRule, "a fenced-off leader writes", outcome.Bug, []uint64{next.Call, w.Call},
				"%s (leader token %d) wrote %d at zxid %s, but its node had been deleted at zxid %s, and %s had succeeded it with token %d",
				checkers.ClientName(w.Client), w.Token, w.Value, w.Zxid, ended[w.Token], checkers.ClientName(next.Client), next.Token)
		}
	}
}

// counts returns what leaders have counted in each directory, in the order in which the service
// did it.
func counts(e *checkers.Evidence) (all [][]*history.Op) {
	index := map[wire.Path]int{}
	for i := range e.Ops {
		op := &e.Ops[i]
		if op.Kind != history.Recipe || op.Name != counted || op.Status != history.OK {
			continue
		}
		at, known := index[op.Path]
		if !known {
			at = len(all)
			index[op.Path], all = at, append(all, nil)
		}
		all[at] = append(all[at], op)
	}
	for _, ops := range all {
		sorting.Stable(ops, func(a, b *history.Op) int { return cmp.Compare(a.Zxid, b.Zxid) })
	}
	return all
}

// judgeCount reports whether op, which took effect after last, should not have as it did.
func judgeCount(r *checkers.Result, last, op *history.Op) (bad bool) {
	proof := []uint64{last.Call, op.Call}
	switch {
	case op.Token < last.Token:
		r.Find(EpochRule, "former leader writes", outcome.Bug, proof,
			"%s (leader token %d) wrote %d at zxid %s, after a write of the later leader %s (token %d) at zxid %s",
			checkers.ClientName(op.Client), op.Token, op.Value, op.Zxid, checkers.ClientName(last.Client), last.Token, last.Zxid)
	case op.Value <= last.Value:
		r.Find(HandOnRule, "count lost", outcome.Bug, proof,
			"%s counted to %d at zxid %s, but %s had already counted to %d at zxid %s",
			checkers.ClientName(op.Client), op.Value, op.Zxid, checkers.ClientName(last.Client), last.Value, last.Zxid)
	default:
		return false
	}
	return true
}

// Observers judges what is said of who leads.
func Observers() checkers.Checker {
	return checkers.New(observerChecker, of(observerChecker), func(e *checkers.Evidence, r *checkers.Result) {
		records := map[string][]*history.Op{} // of each election, what told of a later leader than all before
		waited := map[int]*history.Op{}       // what each client has waited for last, in this life
		for _, op := range tells(e) {
			known := records[Subject(op)]
			switch op.Name {
			case whoLeads:
				r.Examined(1)
				if n := sort.Search(len(known), func(i int) bool { return known[i].Return > op.Call }); n > 0 {
					judgeSeen(r, known[n-1], op)
				}
			case nextLeader:
				r.Examined(1)
				if last := waited[op.Client]; last != nil && !e.Died.Between(op.Client, last.Call, op.Call) {
					judgeSeen(r, last, op)
				}
				waited[op.Client] = op
			}
			if len(known) == 0 || op.Token > known[len(known)-1].Token {
				records[Subject(op)] = append(known, op)
			}
		}
		checkNoLeader(e, r)
	})
}

// checkNoLeader finds an observer that saw no leader although one candidate's node existed throughout its call.
func checkNoLeader(e *checkers.Evidence, r *checkers.Result) {
	nodes := e.Ephemerals()
	for i := range e.Ops {
		op := &e.Ops[i]
		if op.Kind != history.Recipe || op.Name != whoLeads || op.Status != history.OK || op.Token != 0 {
			continue
		}
		r.Examined(1)
		for _, n := range nodes {
			if n.Created < op.Call && op.Return < n.Deleted && wire.Path(n.Path).Parent() == op.Path {
				r.Find(noLeaderRule, "a candidate existed", outcome.Bug, []uint64{n.Created, op.Call},
					"%s found no leader of %s from %s to %s, although the candidate %s existed all that time",
					checkers.ClientName(op.Client), op.Path, op.CallAt, op.ReturnAt, n.Path)
			}
		}
	}
}

// tells returns what tells of leaders, in the order in which it was known.
func tells(e *checkers.Evidence) (all []*history.Op) {
	for i := range e.Ops {
		op := &e.Ops[i]
		tells := op.Kind == history.Acquire || op.Kind == history.Recipe && (op.Name == whoLeads || op.Name == nextLeader)
		if tells && op.Status == history.OK && op.Token != 0 {
			all = append(all, op)
		}
	}
	sorting.Func(all, func(a, b *history.Op) int { return cmp.Compare(a.Return, b.Return) })
	return all
}

// judgeSeen judges what tells of a leader behind what has told of another.
func judgeSeen(r *checkers.Result, before, op *history.Op) {
	if before.Token != op.Token {
		r.Threat(Succeeded, 1)
	}
	if op.Token < before.Token {
		r.Find(ObserveRule, op.Name+" goes back", outcome.Bug, []uint64{before.Call, op.Call},
			"%[1]s saw token %[3]d as the leader of %[4]s at %[2]s, although %[5]s had already seen the later token %[7]d at %[6]s",
			checkers.ClientName(op.Client), op.ReturnAt, op.Token, op.Path, checkers.ClientName(before.Client), before.ReturnAt, before.Token)
	}
}
