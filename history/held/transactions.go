package held

import (
	"cmp"
	"slices"

	"github.com/zoobreak/zoobreak/history"
	"github.com/zoobreak/zoobreak/wire"
)

// Transaction is one committed transaction, however many servers have applied it. A multi is one, and so is the end of a
// session with all its nodes. On a service that reports its own state, each change is one.
type Transaction struct {
	// Fact is its first report, with the position, instant, zxid, session, xid, operation and error code.
	*history.Fact
	// Author is the process that asked for it. It is 0 for the probe client and for a server, which expires sessions.
	Author int
	// Changes are its NodeChanged facts, in order. Only runs with guests have them.
	Changes []*history.Fact
	// Prev is the transaction to whose result it was applied, or nil for the initial tree. That is the one before it in
	// the table, unless the ensemble has lost data.
	Prev *Transaction
	// Gap says that no server has reported some transaction before it, so the tree is not known.
	Gap bool
}

// Transactions returns them in the order in which they were committed.
func (x *Index) Transactions() []*Transaction {
	return lazily(&x.transactions, func() (all []*Transaction) {
		byZxid := map[wire.Zxid]*Transaction{}
		for _, facts := range x.eras() {
			era := x.committedIn(facts)
			link(era, facts, byZxid)
			all = append(all, era...)
		}
		if len(all) == 0 {
			return x.reportedTransactions()
		}
		return all
	})
}

func (x *Index) committedIn(facts []history.Fact) (all []*Transaction) {
	seen := map[wire.Zxid]bool{}
	reporting := map[int]*Transaction{} // by server: the one whose changes follow, if no other server has reported it
	for i := range facts {
		switch f := &facts[i]; f.Kind {
		case history.Applied, history.Merged:
			delete(reporting, f.Server)
			if seen[f.Zxid] || f.Kind == history.Merged && !TakenOver(facts, f.Zxid) {
				continue
			}
			t := &Transaction{Fact: f}
			if f.Xid != 0 || f.Op != wire.OpCloseSession {
				t.Author = x.Session(f.Session).Client
			}
			seen[f.Zxid], reporting[f.Server], all = true, t, append(all, t)
		case history.NodeChanged:
			if t := reporting[f.Server]; t != nil && f.Guest != nil {
				t.Changes = append(t.Changes, f)
			}
		}
	}
	slices.SortFunc(all, func(a, b *Transaction) int { return cmp.Compare(a.Zxid, b.Zxid) })
	return all
}

// link sets Prev and Gap. The first transaction of an epoch follows the end of its leader's history.
func link(era []*Transaction, facts []history.Fact, byZxid map[wire.Zxid]*Transaction) {
	bases := map[wire.Epoch]wire.Zxid{}
	for i := range facts {
		if f := &facts[i]; EstablishesLeader(f) && f.Zxid.Epoch() < f.Epoch {
			bases[f.Epoch] = f.Zxid
		}
	}
	for _, t := range era {
		before := t.Zxid - 1
		for before > 0 && before.Counter() == 0 {
			before = bases[before.Epoch()]
		}
		t.Prev = byZxid[before]
		t.Gap = before > 0 && (t.Prev == nil || t.Prev.Gap)
		byZxid[t.Zxid] = t
	}
}

func (x *Index) reportedTransactions() (all []*Transaction) {
	var latest *Transaction
	for i := range x.Facts {
		if f := &x.Facts[i]; f.Kind == history.NodeChanged && f.Server == 0 && f.Guest != nil {
			latest = &Transaction{Fact: f, Changes: []*history.Fact{f}, Prev: latest}
			if f.Service != nil {
				latest.Author = f.Service.By
			}
			all = append(all, latest)
		}
	}
	return all
}

// TakenOver reports whether a leader was established with a history that has a transaction, which commits it.
func TakenOver(facts []history.Fact, z wire.Zxid) bool {
	for i := range facts {
		if f := &facts[i]; f.Kind == history.Established && f.Zxid.Epoch() == z.Epoch() && f.Zxid >= z {
			return true
		}
	}
	return false
}

// OwnerOf returns the process that owns the ephemeral node of a NodeChanged fact, or 0.
func (x *Index) OwnerOf(change *history.Fact) int {
	return cmp.Or(change.Client, x.Session(change.Session).Client)
}

// WrittenBy returns the last change of each node that a process wrote between two positions, and did not delete then.
func (x *Index) WrittenBy(client int, from, to uint64) (all []*history.Fact) {
	for _, t := range x.Transactions() {
		if t.Author != client || t.Seq < from || t.Seq > to {
			continue
		}
		for _, c := range t.Changes {
			all = slices.DeleteFunc(all, func(o *history.Fact) bool { return o.Path == c.Path })
			if !c.Guest.Missing {
				all = append(all, c)
			}
		}
	}
	return all
}

// Fate follows a node from one of its changes through moves, which are transactions that delete it and create exactly one other.
// It returns the change that put it where it was last, and its deletion there or nil.
func (x *Index) Fate(change *history.Fact) (last, deletion *history.Fact) {
	last = change
	for _, t := range x.Transactions() {
		deletion = First(t.Changes, func(c *history.Fact) bool { return c.Seq > last.Seq && c.Path == last.Path && c.Guest.Missing })
		if deletion == nil {
			continue
		}
		creates := func(c *history.Fact) bool { return c.Guest.Event == wire.NodeCreated }
		to := First(t.Changes, creates)
		if to == nil || to != Last(t.Changes, creates) {
			return last, deletion
		}
		last = to
	}
	return last, nil
}
