package held

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/clock"
	"github.com/zoobreak/zoobreak/history"
)

// Hold is the time in which a program believes that it holds a lock or leads an election.
type Hold struct {
	Client   int
	Name     string // of the lock, or the path of the election
	Election bool
	Shared   bool  // a reader's
	Token    int64 // its fencing token, or 0
	// Start is the position at which the attempt began, From that of the declaration, and Until that of the end of the
	// belief, or Endless.
	Start, From, Until uint64
	// At is the instant of From. EndAt is when the program ended the hold, or ended itself; or clock.Never.
	At, EndAt clock.Instant
	Evidence  uint64 // the position by which a finding cites it

	Acquire *history.Op // nil in an election
	Release *history.Op // the Release, Lost or next Acquire that ended a lock; nil if none did

	index *Index
	node  table[*Node]
}

// Locks returns the holds of locks, in the order in which they began. One lasts from the return of its acquire until its
// client releases it, acquires it again, is notified that it is lost, returns, exits or is killed.
func (x *Index) Locks() []*Hold { return lazily(&x.locks, x.findLocks) }

// Holds returns Locks, followed by the terms of leaders in the order in which they began.
func (x *Index) Holds() []*Hold {
	return lazily(&x.holds, func() []*Hold { return slices.Concat(x.Locks(), x.findTerms()) })
}

// claim is one process and one name.
type claim struct {
	client int
	name   string
}

func (x *Index) findLocks() (all []*Hold) {
	open := map[claim]*Hold{}
	for i := range x.Ops {
		op := &x.Ops[i]
		if op.Kind != history.Acquire && op.Kind != history.Release && op.Kind != history.Lost {
			continue
		}
		c := claim{op.Client, op.Name}
		if h := open[c]; h != nil && op.Call < h.Until {
			h.Until, h.EndAt, h.Release = op.Call, op.CallAt, op
		}
		if op.Kind == history.Acquire && op.Status == history.OK {
			open[c] = x.newLock(op)
			all = append(all, open[c])
		}
	}
	for _, h := range all {
		x.endWithProgram(h)
	}
	slices.SortFunc(all, func(a, b *Hold) int { return cmp.Compare(a.From, b.From) })
	return all
}

func (x *Index) newLock(op *history.Op) *Hold {
	h := &Hold{
		Client: op.Client, Name: op.Name, Shared: IsShared(op), Token: op.Token, Acquire: op, Evidence: op.Call, index: x,
		Start: Requested(op), From: op.Return, Until: Endless, At: op.ReturnAt, EndAt: x.returnedAt(op.Client),
	}
	if death, died := x.Died.After(op.Client, op.Return); died {
		h.Until, h.EndAt = death, x.TimeOf(death)
	}
	return h
}

// endWithProgram ends a hold when its program returns or exits, unless a goroutine that outlives the program ends it later.
func (x *Index) endWithProgram(h *Hold) {
	if x.KeepAbandoned || h.Release != nil && h.Release.Kind != history.Acquire {
		return
	}
	end := First(x.returns, func(f *history.Fact) bool { return f.Client == h.Client && f.Seq > h.From })
	if h.Client > 0 && end != nil && end.Seq < h.Until {
		h.Until, h.EndAt, h.Release = end.Seq, end.At, nil
	}
}

func (x *Index) returnedAt(client int) clock.Instant {
	if f := x.Process(client).Returned; client > 0 && f != nil {
		return f.At
	}
	return clock.Never
}

func (x *Index) findTerms() (all []*Hold) {
	var open []*Hold
	since := map[claim]uint64{}
	for i := range x.Facts {
		f := &x.Facts[i]
		c, gone := claim{f.Client, string(f.Path)}, f.Kind == history.Returned || EndsIncarnation(f)
		concerned := func(h *Hold) bool { return h.Client == c.client && (gone || h.Name == c.name) }
		switch {
		case f.Kind == history.DeclaredLeader && !slices.ContainsFunc(open, concerned):
			h := &Hold{
				Client: c.client, Name: c.name, Election: true, Evidence: f.Seq, index: x,
				Start: since[c], From: f.Seq, Until: Endless, At: f.At, EndAt: x.returnedAt(f.Client),
			}
			if f.Guest != nil {
				h.Token = f.Guest.Token
			}
			open, all = append(open, h), append(all, h)
		case gone, f.Kind == history.DeclaredNotLeader, f.Kind == history.Retracted:
			since[c] = f.Seq
			for _, h := range open {
				if concerned(h) {
					h.Until, h.EndAt = f.Seq, f.At
				}
			}
			open = slices.DeleteFunc(open, concerned)
		}
	}
	return all
}

// Permits returns how many holders the lock or the election of a hold admits, besides readers.
func (h *Hold) Permits() int {
	return max(1, lazily(&h.index.permits, func() Permits { return PermitsOf(h.index.Log) })[h.Name])
}

// Exclusive reports whether a hold admits no other.
func (h *Hold) Exclusive() bool { return !h.Shared && h.Permits() == 1 }

// Rivals reports whether two holds are of different processes, and compete for one thing.
func (h *Hold) Rivals(o *Hold) bool {
	same := h.Name == o.Name && h.Election == o.Election
	return same && h.Client != o.Client && !(h.Shared && o.Shared)
}

// IsOneOfSeveral reports whether the holder of a lock holds others too.
func (h *Hold) IsOneOfSeveral() bool {
	return h.Acquire != nil && h.Acquire.Detail != nil && h.Acquire.Detail.Requested != 0
}

// Accesses returns the calls to a protected resource that a process made during a hold.
func (x *Index) Accesses(h *Hold) (all []*history.Op) {
	for i := range x.Ops {
		op := &x.Ops[i]
		if op.Client != h.Client || op.Kind != history.EffectRead && op.Kind != history.EffectWrite {
			continue
		}
		if op.Call < h.Until && End(op) > h.From && !x.Died.Between(h.Client, op.Call, h.From) {
			all = append(all, op)
		}
	}
	return all
}

// HoldOf returns the hold that an Acquire began. One that did not succeed gets an empty hold, at its end.
func (x *Index) HoldOf(acquire *history.Op) *Hold {
	if i, found := slices.BinarySearchFunc(x.Locks(), acquire.Return, func(h *Hold, from uint64) int { return cmp.Compare(h.From, from) }); found {
		return x.Locks()[i]
	}
	h := x.newLock(acquire)
	h.From, h.Until, h.At = End(acquire), End(acquire), max(acquire.CallAt, acquire.ReturnAt)
	return h
}

// HasHeld reports whether a process has a hold under a name, at any time.
func (x *Index) HasHeld(client int, name string) bool {
	return slices.ContainsFunc(x.Holds(), func(h *Hold) bool { return h.Client == client && h.Name == name })
}
