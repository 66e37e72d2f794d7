package excuses

import (
	"fmt"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/history/outcome"
	"github.com/zoobreak/zoobreak/internal/histories/held"
)

// Overlap is a hold that began although an earlier one left no room for it.
type Overlap struct {
	First, Second *Hold
	// Class is Limitation if a session or lease that ended explains the overlap, and otherwise Bug.
	Class  outcome.Class
	Shape  string   // for a signature
	Detail string   // ends a message
	Proof  []uint64 // positions, besides those of the two holds
}

// Overlaps applies mutual exclusion to the holds. Shared holders may overlap
// each other, and a semaphore admits as many as it has permits. Overlaps that an operator's expiry forced are left out.
func (e *Index) Overlaps() (all []Overlap) {
	open := map[string][]*Hold{}
	for _, h := range e.holds {
		name := h.Acquire.Name
		open[name] = slices.DeleteFunc(open[name], func(o *Hold) bool { return o.Until < h.from() })
		all = append(all, e.admit(h, open[name])...)
		open[name] = append(open[name], h)
	}
	return all
}

// admit returns the overlaps of a new hold with those that have not ended.
func (e *Index) admit(h *Hold, open []*Hold) (all []Overlap) {
	var peers []*Hold // they compete with h for permits
	for _, earlier := range open {
		switch {
		case held.IsShared(earlier.Acquire) != held.IsShared(h.Acquire):
			all = append(all, e.overlaps(h, earlier)...)
		case !held.IsShared(h.Acquire):
			peers = append(peers, earlier)
		}
	}
	switch permits := e.permits[h.Acquire.Name]; {
	case permits <= 1:
		return append(all, e.overlaps(h, peers...)...)
	case len(peers) >= permits:
		return append(all, excess(e.overlaps(h, peers...), permits)...)
	}
	return all
}

// excess sums up the overlaps of one holder of a semaphore. It is a bug only if the holders that nothing excuses had all permits.
func excess(overlaps []Overlap, permits int) []Overlap {
	if len(overlaps) < permits {
		return nil
	}
	excused := func(o Overlap) bool { return o.Class != outcome.Bug }
	var sum Overlap
	if live := slices.DeleteFunc(slices.Clone(overlaps), excused); len(live) >= permits {
		sum = live[0]
	} else {
		sum = overlaps[slices.IndexFunc(overlaps, excused)]
	}
	for _, o := range overlaps {
		sum.Proof = append(sum.Proof, o.First.Acquire.Call)
	}
	sum.Detail = fmt.Sprintf(", which makes %d holders of %d permits%s", len(overlaps)+1, permits, sum.Detail)
	return []Overlap{sum}
}

// overlaps classifies the overlap of a hold with each of some earlier ones.
func (e *Index) overlaps(h *Hold, earlier ...*Hold) (all []Overlap) {
	for _, other := range earlier {
		first, second := other.Acquire, h.Acquire
		o := Overlap{First: other, Second: h, Class: outcome.Bug}
		switch x := e.Excuse(first, second); {
		case x == nil:
			o.Shape, o.Detail = e.Unexcused(first.Client, second.Client)
		case e.DeposedByForce(endOf(second), first, second):
			continue
		case e.defeatsFencing(first, second):
			o.Shape, o.Proof = x.Shape+outcome.Finer+"with the same token", x.Proof
			o.Detail = fmt.Sprintf(", with the same token %d, so fencing cannot tell them apart", first.Token)
		default:
			o.Class, o.Shape, o.Detail, o.Proof = outcome.Limitation, x.Shape, x.How, x.Proof
		}
		o.Shape = "overlap " + o.Shape
		all = append(all, o)
	}
	return all
}

// defeatsFencing reports whether two exclusive holders have the same token, although the service cannot have forgotten it.
// A user's server need not promise to keep it across a restart.
func (e *Index) defeatsFencing(first, second *history.Op) bool {
	if first.Token == 0 || first.Token != second.Token || !e.permits.Exclusive(first) || !e.permits.Exclusive(second) {
		return false
	}
	return !slices.ContainsFunc(e.Facts, func(f history.Fact) bool {
		destroys := f.Kind == history.FaultOn && f.Fault.Is("redeploy", "restore", "wipe", "rot")
		return f.Seq < second.Return && (destroys || e.guestServers && f.Kind == history.Stopped && f.Seq > first.Return)
	})
}
