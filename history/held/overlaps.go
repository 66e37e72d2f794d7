package held

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
)

// Overlap is a hold that began although earlier ones left no room for it.
type Overlap struct {
	Second *Hold
	// Earlier has one hold, or those that had the permits of a semaphore.
	Earlier []*Hold
	Room    int // how many of them it takes to exclude Second
}

// Overlaps applies mutual exclusion to all holds. Shared holders may overlap each other, and a semaphore admits as many as
// it has permits. A hold that takes no time lasts until its node is deleted.
func (x *Index) Overlaps() []Overlap {
	return lazily(&x.overlaps, func() (all []Overlap) {
		open, until := map[Place][]*Hold{}, map[*Hold]uint64{}
		for _, h := range x.Holds() {
			p := Place{Name: h.Name, Election: h.Election}
			open[p] = slices.DeleteFunc(open[p], func(o *Hold) bool { return until[o] < h.From })
			all = append(all, admit(h, open[p])...)
			open[p], until[h] = append(open[p], h), x.excludesUntil(h)
		}
		return all
	})
}

// Declared returns the part of an overlap that the declarations alone show, and whether that is still one.
func (o Overlap) Declared() (Overlap, bool) {
	o.Earlier = slices.DeleteFunc(slices.Clone(o.Earlier), func(h *Hold) bool { return h.Until < o.Second.From })
	return o, len(o.Earlier) >= o.Room
}

// admit returns the overlaps of a new hold with those that have not ended.
func admit(h *Hold, open []*Hold) (all []Overlap) {
	var peers []*Hold // they compete with h for permits
	for _, o := range open {
		switch {
		case !h.Rivals(o):
		case o.Shared || h.Shared || h.Permits() == 1:
			all = append(all, Overlap{h, []*Hold{o}, 1})
		default:
			peers = append(peers, o)
		}
	}
	if len(peers) >= h.Permits() {
		all = append(all, Overlap{h, peers, h.Permits()})
	}
	return all
}

// excludesUntil is Until, unless a guest's hold took no time, and the next thing that it did was to delete its node. Two such
// holds never overlap as declared. But until that deletion nothing can have told another client that its turn has come.
func (x *Index) excludesUntil(h *Hold) uint64 {
	if h.Until == Endless || h.EndAt.Sub(h.At) > NoTime || len(x.Process(h.Client).Dials) == 0 {
		return h.Until
	}
	n := h.Node()
	if n == nil || n.Removal != ByRequest || n.Created < h.Start || n.Deleted < h.Until {
		return h.Until
	}
	var deletion *history.Op
	for _, op := range x.Requests(h.Client, h.From, n.Deleted) {
		switch {
		case IsDelete(op) && op.Path == n.Path:
			deletion = cmp.Or(deletion, op)
		case !IsRead(op) && !IsHandshake(op):
			return h.Until
		}
	}
	// A deletion that was acknowledged before it was reported, as by Apache's servers, has no reliable position.
	if deletion != nil && deletion.Status == history.OK && deletion.Return > n.Deleted {
		return n.Deleted
	}
	return h.Until
}
