package excuses

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/held"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/lib/sorting"
	"github.com/zoobreak/zoobreak/wire"
)

// OfOverlap returns the verdict on an overlap, with its whole shape, and the earlier hold that it is about. A semaphore has
// the verdict of the holder that fills it, if those with the worst verdicts take their permits first.
func OfOverlap(x *held.Index, kind Kind, o held.Overlap) (*held.Hold, Excuse) {
	all, results := make([]Excuse, len(o.Earlier)), make([]Result, len(o.Earlier))
	for i, first := range o.Earlier {
		all[i] = ofPair(x, kind, first, o.Second)
		results[i] = all[i].Result
	}
	i := slices.Index(results, sorting.Sorted(slices.Values(results))[len(results)-o.Room])
	e := all[i]
	e.Shape = "overlap " + e.Shape
	e.Proof = append(e.Proof, o.Second.Evidence)
	for _, h := range o.Earlier {
		e.Proof = append(e.Proof, h.Evidence)
	}
	if o.Room > 1 {
		e.How = fmt.Sprintf(", which makes %d holders of %d permits%s", len(o.Earlier)+1, o.Room, e.How)
	}
	return o.Earlier[i], e
}

func ofPair(x *held.Index, kind Kind, first, second *held.Hold) Excuse {
	e := Between(x, kind, first, second)
	switch {
	case e.Result == Bug:
		e = Unexplained(x, kind, first, second)
	case kind != LockOverlap && outstaysClose(x, first, second):
		e.Result, e.Shape, e.Proof = Bug, "after closing its own session", []uint64{first.Node().Deleted}
	case (e.Result == Limitation || e.Result == Pass && kind == LockOverlap) && defeatsFencing(x, first, second):
		e.Result, e.Shape = Bug, cmp.Or(e.Shape, afterSessionLoss)+outcome.Finer+"with the same token"
		e.How = fmt.Sprintf(", with the same token %d, so fencing cannot tell them apart", first.Token)
	}
	return e
}

// Between returns what excuses two holders: the one that was granted first must have been deposed before the other's
// declaration. The tokens of exclusive holders show which that is. Otherwise it may be either, because a partitioned client
// can learn of its grant long after it has lost it.
func Between(x *held.Index, kind Kind, a, b *held.Hold) Excuse {
	ordered := isOrdered(a, b)
	if ordered && b.Token < a.Token {
		a, b = b, a
	}
	e := ifDeposed(x, kind, a, b)
	if other := ifDeposed(x, kind, b, a); !ordered && other.Result < e.Result {
		return other
	}
	return e
}

// ifDeposed returns what excuses a holder, if it was granted before its rival.
func ifDeposed(x *held.Index, kind Kind, h, rival *held.Hold) Excuse {
	return For(x, Case{Kind: kind, Client: h.Client, Hold: h, Rival: rival, From: atRiskFrom(x, kind, h), By: rival.From, At: rival.At})
}

// isOrdered reports whether the tokens of two holds show which was granted first.
func isOrdered(a, b *held.Hold) bool {
	return a.Token > 0 && b.Token > 0 && a.Token != b.Token && a.Exclusive() && b.Exclusive()
}

// atRiskFrom returns the position from which the end of a session or lease of its client may have ended a hold.
// A session that was lost before the one of its node began excuses nothing, unless the declaration may have been late.
func atRiskFrom(x *held.Index, kind Kind, h *held.Hold) uint64 {
	if kind&ofLocks != 0 {
		return h.Start
	}
	n := h.Node()
	if n == nil {
		if s := held.Last(x.Sessions(h.Client), func(s *held.Session) bool { return s.Opened() < h.Start }); s != nil {
			return s.Opened()
		}
		return h.Start
	}
	late := isBrief(h) || h.IsOneOfSeveral() || stoppedBetween(x, h, x.TimeOf(h.Start), h.At)
	if late || !x.ZooKeeper || x.HasOtherNode(h) {
		return min(h.Start, n.Opened)
	}
	return n.Opened
}

// Unexplained returns the verdict on two holds that nothing excuses. If one was declared after the loss of a session, the
// signature is a finer one of that limitation's, under which users have stored such findings.
func Unexplained(x *held.Index, kind Kind, a, b *held.Hold) Excuse {
	e := Excuse{Result: Bug}
	e.Shape, e.How = Unexcused(x, a.Client, b.Client)
	if e.Shape == withoutLease && restsOnSession(x, a) {
		e.How = "" // a declared lease would change nothing
	}
	if isOrdered(a, b) && b.Token < a.Token {
		if kind != LostUpdate && ifDeposed(x, kind, a, b).Result != Bug { // only the tokens stand against an excuse
			e.How = fmt.Sprintf(", with the token %d, which is lower than its predecessor's %d; so fencing would accept the deposed holder, "+
				"and refuse the new one", b.Token, a.Token)
		}
		a, b = b, a
	}
	for _, pair := range [][2]*held.Hold{{a, b}, {b, a}} {
		h, rival := pair[0], pair[1]
		if end, known := staleSession(x, kind, h, rival); end != nil {
			e.Shape, e.Proof = afterSessionLoss+outcome.Finer+held.KnownLoss, []uint64{end.Seq, known.Return}
			e.How = fmt.Sprintf("; the end of session %s does not explain that, because %s had given it up at %s, before it declared its hold",
				end.Session, x.HostName(h.Client), known.ReturnAt)
			return e
		}
		if isOrdered(a, b) {
			break
		}
	}
	return e
}

// restsOnSession reports whether a hold is named after a node of ZooKeeper that its holder owns, whatever other servers the run has.
func restsOnSession(x *held.Index, h *held.Hold) bool {
	return x.ZooKeeper && h.Node() != nil && held.Within(h.Node().Path, wire.Path(h.Name))
}

// Unexcused returns the ends of the signature and of the message for two clients that nothing excuses.
func Unexcused(x *held.Index, a, b int) (shape, how string) {
	switch {
	case len(x.Leases(a))+len(x.Leases(b)) > 0:
		return "with a live lease", "; no lease had run out"
	case x.GuestServers && !(x.IsServerWithSession(a) && x.IsServerWithSession(b)):
		return withoutLease, "; no fault on the holder or the service explains that. " +
			"If it expires by itself, record its lease with p.Lease, or the declaration lease"
	}
	return "with a live session", ""
}

// outstaysClose reports whether a holder closed the session of its node, and then went on beside the next. A program may
// end its hold right after the close, as by returning.
func outstaysClose(x *held.Index, h, next *held.Hold) bool {
	n := h.Node()
	if n == nil || n.Removal != held.WithSession || n.Deleted > next.From {
		return false
	}
	if min(h.EndAt, x.StoppedAt()) <= next.At || stoppedBetween(x, h, h.At, h.EndAt) {
		return false
	}
	return slices.ContainsFunc(x.Requests(h.Client, h.From, n.Deleted), func(op *history.Op) bool {
		return held.IsClose(op) && op.Session == n.Session && op.Status == history.OK && h.EndAt > op.ReturnAt.Add(held.Prompt+x.Delays().Between(op.ReturnAt, h.EndAt))
	})
}

// defeatsFencing reports whether two exclusive holders have the same token, although the service cannot have forgotten it.
// A user's server need not promise to keep it across a restart.
func defeatsFencing(x *held.Index, first, second *held.Hold) bool {
	if first.Token == 0 || first.Token != second.Token || !first.Exclusive() || !second.Exclusive() {
		return false
	}
	return !slices.ContainsFunc(x.Facts, func(f history.Fact) bool {
		destroys := f.Kind == history.FaultOn && f.Fault.Is("redeploy", "restore", "wipe", "rot")
		return f.Seq < second.From && (destroys || x.GuestServers && f.Kind == history.Stopped && f.Seq > first.From)
	})
}
